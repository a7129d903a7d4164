/** Compensations. To the kit each is a post with a parent, so it has the duties of a post. */
import { NotApplicable } from '../../io/could-not-run.ts';
import type { Order } from '../record/history.ts';
import { endOrder, heldOrder, postedOrder, reversalOf } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { DELAYED_WRITES } from './races.ts';
import { acrossRestarts, tryOutage, tryRequestFaults, trySilence, withLostReply } from './request-faults.ts';

const ready = async (trial: HooksTrial): Promise<Order> => reversalOf(trial, await postedOrder(trial));

const unsure = async (trial: HooksTrial): Promise<Order> => withLostReply(trial, 'post', await ready(trial));

/** A module does not declare `reverse` for the test, and may have written it for other routes, acts or books. */
async function reversesElsewhere(trial: HooksTrial): Promise<boolean> {
  const order = await ready(trial);
  const { sent, outcome, why } = await trial.driver.call('post', order);
  if (sent.length > 0) return !sent.some(({ path }) => path.startsWith('/refunds'));
  /** That may be a bug, or a provider that the test cannot reach. */
  if (outcome === 'unknown')
    trial.remark(
      'reverse-not-tested',
      `reverse fails before any request to the test provider, and is not tested${why ? `: ${why}` : ''}`,
    );
  return outcome !== 'done' || (await trial.driver.call('lookUp', order)).outcome === 'done';
}

export async function reversals(trial: HooksTrial): Promise<void> {
  if (trial.driver.hasProviderRecords && !trial.setup.program.isReversible && (await reversesElsewhere(trial)))
    throw new NotApplicable('reverse does not use the refunds of the test provider; "reversible:" demands that');
  const parent = await postedOrder(trial);
  const twin = await endOrder(
    trial,
    await heldOrder(trial, { act: parent.call.act, compositeId: parent.call.compositeId }),
    'post',
  );
  for (const order of [reversalOf(trial, parent), reversalOf(trial, twin)]) {
    if (trial.canKill) await trial.driver.kill();
    for (const hook of ['lookUp', 'post', 'lookUp'] as const) await trial.calls.untilDefinite(hook, order);
    await trial.calls.once('post', order);
  }
  const order = await ready(trial);
  await trial.calls.together([1, 2, 3].map(() => ['post', order, DELAYED_WRITES]));
  await endOrder(trial, order, 'post');
  if (trial.driver.hasProviderRecords) await declineRefund(trial);
  else if (!trial.seesBalances) trial.findings.gaps.add('what reverse does to the books: give a `ledger`');
  const sendsRequests = trial.driver.history.calls.some((called) => called.order === order && called.sent.length > 0);
  if (sendsRequests) await meetRequestFaults(trial);
}

async function declineRefund(trial: HooksTrial): Promise<void> {
  const payment = await postedOrder(trial);
  await trial.calls.untilDefinite('post', Object.assign(reversalOf(trial, payment), { isDeclined: true } as const));
  await endOrder(trial, reversalOf(trial, payment), 'post');
}

async function meetRequestFaults(trial: HooksTrial): Promise<void> {
  await tryRequestFaults(trial, 'post', [ready]);
  await acrossRestarts(trial, 'post', ready);
  await trySilence(trial, 'post', ready);
  const open = await unsure(trial);
  if (trial.driver.hasProviderRecords) trial.driver.passDay();
  await endOrder(trial, open, 'post');
  if ((await trial.calls.once('lookUp', await unsure(trial))).sent.length > 0) {
    await tryRequestFaults(trial, 'lookUp', [unsure]);
    await trySilence(trial, 'lookUp', unsure);
  }
  await tryOutage(trial, 'post', ready);
}
