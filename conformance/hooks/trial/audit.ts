/**
 * An *audit* repeats the calls that the kit could still make for a key, or that the network could still deliver. Nothing may change, and each response must
 * still be true.
 *
 * | The order is | It gets |
 * | --- | --- |
 * | held | a lookup, and its reserve again |
 * | paid, or a refund | a lookup, a late reserve, its post again within a day of the first, and another lookup |
 * | paid and refunded | the same, but only the books are checked, since the kit has no use for those responses |
 * | released or refused | a late reserve, and a release |
 */
import { DAY } from '../../harness/effects-file/lengths.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import type { Order } from '../record/facts.ts';
import { RETRY_DELAYS_MS } from '../record/retries.ts';
import type { SuspectedBug } from '../record/violation.ts';
import { unlessAccountIsNotJudged } from './doubts.ts';
import { hasDefiniteOutcome, retryUntil } from './retried.ts';
import { expectReleased } from './steps.ts';
import type { HooksTrial } from './trial.ts';

const REOPENED: SuspectedBug = { hook: 'reserve', code: 'hooks/reopened' };

const refundsOf = ({ driver }: HooksTrial, order: Order): readonly Order[] =>
  driver.history.orders.filter(({ parent, phase }) => parent === order && phase === 'posted');

export const isRefunded = (trial: HooksTrial, order: Order): boolean => refundsOf(trial, order).length > 0;

/** If a call goes wrong for a key that has ended a day ago, the hook has forgotten that key. */
const ifOld = ({ driver }: HooksTrial, order: Order, hook: HookName): SuspectedBug | undefined =>
  driver.ages.msSinceEnd(order) >= DAY ? { hook, code: 'hooks/forgets-key' } : undefined;

/** The kit does not wait for a late reserve, so it may stay unclear. It gets a few tries, since hooks that have just started may turn a call away. */
async function reserveLate(trial: HooksTrial, order: Order): Promise<void> {
  if (!trial.canReserve || order.parent !== undefined) return;
  /** The simulated provider has forgotten its idempotency keys, and would make a new hold even for right hooks that rely on those. */
  if (trial.driver.hasPassedDay) return;
  const suspect = ifOld(trial, order, 'reserve');
  const delays = suspect === undefined ? [] : RETRY_DELAYS_MS.slice(0, 2);
  await trial.verdict.blaming(suspect, () =>
    retryUntil(() => trial.calls.once('reserve', order), hasDefiniteOutcome, delays),
  );
  /** A balance that lags must show a new hold before a release ends that hold again. */
  if (suspect !== undefined) await trial.money.compareAfterLag([order]);
}

async function auditPayment(trial: HooksTrial, order: Order): Promise<void> {
  const { calls, driver, money, verdict } = trial;
  const lookUp = (suspect: SuspectedBug | undefined) =>
    verdict.blaming(suspect, () => calls.untilDefinite('lookUp', order));
  const refunds = refundsOf(trial, order);
  if (refunds.length === 0) await lookUp(ifOld(trial, order, 'lookUp'));
  await reserveLate(trial, order);
  if (refunds.length === 0 && trial.canReserve && order.parent === undefined) await lookUp(REOPENED);
  if (driver.ages.mayRepeatPost(order) && !driver.hasPassedDay) {
    await (refunds.length === 0 ? calls.once('post', order) : driver.call('post', order));
    await calls.checkBooks(order);
    await money.compareAfterCalls();
  }
  for (const refund of refunds) await auditPayment(trial, refund);
}

async function auditUnpaid(trial: HooksTrial, order: Order): Promise<void> {
  const { calls, driver, verdict } = trial;
  const wasReleased = order.phase === 'released';
  await reserveLate(trial, order);
  /** Without a ledger, only the books of the provider or a probe can show a new hold. */
  if (wasReleased && driver.accounts === undefined)
    await verdict.blaming(ifOld(trial, order, 'reserve'), () =>
      expectReleased(
        trial,
        order,
        order.mayHaveHeld && order.call.reservationReference !== '' ? 'hooks/revived' : 'hooks/overtaken',
      ),
    );
  await calls.untilDefinite('release', order);
}

export async function audit(trial: HooksTrial, order: Order): Promise<void> {
  if (order.phase === 'posted') return auditPayment(trial, order);
  if (!trial.canReserve || order.phase === 'posting' || order.phase === 'releasing') return;
  if (order.phase !== 'held') return auditUnpaid(trial, order);
  await trial.calls.untilDefinite('lookUp', order);
  await trial.calls.once('reserve', order);
}

/** The responses must have told where the money of the order is, and its account must still be judged. */
function mayBeAudited({ money, verdict }: HooksTrial, order: Order): boolean {
  const { phase, parent, isHelper, isDeclined, hasFailedAtProvider } = order;
  const hasEnded =
    (phase === 'posted' && order.money.state === 'paid') || (phase === 'released' && order.money.state === 'released');
  const isPlain = parent === undefined && !isHelper && !isDeclined && !hasFailedAtProvider;
  return (
    hasEnded && isPlain && order.money.uncertainCall === undefined && money.isCompared(order) && verdict.isJudged(order)
  );
}

/** Audits two of the orders that were paid, two that were refunded, and so on. One is the latest, and the other differs with `round`. */
export async function auditSample(trial: HooksTrial, orders: readonly Order[], round = 0): Promise<void> {
  const refunded = new Set(orders.map(({ parent }) => parent));
  const ended = orders.filter((order) => mayBeAudited(trial, order));
  const kinds = Map.groupBy(ended, (order) => `${order.phase} ${refunded.has(order)}`).values();
  const sample = [...kinds].flatMap((ofKind) =>
    ofKind.filter((_, index) => index === round % ofKind.length || index === ofKind.length - 1),
  );
  for (const order of sample) if (trial.verdict.isJudged(order)) await unlessAccountIsNotJudged(audit(trial, order));
  await trial.money.compareAfterLag(sample);
}
