/**
 * A part of the case `hooks-time`. The kit may release or post a hold long after its time, for example once the decision log is back. By
 * then another order may have taken what the expiry has freed. For example, a job frees the seats 1 to 5, a new order gets them, and the
 * late release of the first order frees the seats 1 to 5 again.
 *
 * Each hold has an account of its own, whose funds cover only one order. Nothing says whether a hold has expired, so these accounts are
 * left out of the usual comparisons, and `../money/expired-balance.ts` judges their balances.
 */
import { MINUTE } from '../../harness/effects-file/lengths.ts';
import { waitUntil } from '../../io/clock.ts';
import { type Accounts, type Charge, newAccount } from '../money/accounts.ts';
import { differenceAfterExpiry, type ExpiredAccount } from '../money/expired-balance.ts';
import { transitionsIn } from '../order/machine.ts';
import type { Order } from '../record/facts.ts';
import { MAX_LAG_MS } from '../record/retries.ts';
import { hasInvariant } from '../setup/setup.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { untilMoneyMoved } from './job-faults.ts';

const USUAL_AMOUNT = 2_000;
/** A job has so long to move the money of a call. */
const JOB_MS = 10 * MINUTE;

interface Size {
  readonly funds: number;
  readonly amount: number;
}

export interface ExpiringHold {
  readonly order: Order;
  readonly charge: Charge;
  /** The call that the order gets after its time. */
  readonly hook: 'post' | 'release';
}

/** Returns the sizes of an account and its order, in the order in which they are tried. A third of the funds is room for a fee. */
function sizesToTry({ setup: { books } }: HooksTrial, { scale, showsFreeFunds: hasFree }: Accounts): readonly Size[] {
  const amount = Math.max(2, scale.amountFor(USUAL_AMOUNT));
  /** Accounts without free funds cover any orders. */
  if (hasFree !== true) return [{ funds: scale.funds, amount }];
  const small = { funds: Math.floor(1.5 * amount), amount };
  /** An invariant may rely on the usual funds of a new account. Without one, a small order is safer, since hooks may limit their payments. */
  return hasInvariant(books) ? [{ funds: scale.funds, amount: Math.ceil((2 * scale.funds) / 3) }, small] : [small];
}

/** Returns undefined if the hooks accept no order of these sizes. */
async function abandonedHold(
  trial: HooksTrial,
  sizes: readonly Size[],
): Promise<Omit<ExpiringHold, 'hook'> | undefined> {
  const { driver, money, jobs } = trial;
  for (const { funds, amount } of sizes) {
    const charge = { account: newAccount(funds), amount };
    const order = driver.furtherOrder({}, charge);
    const outcome = await driver.untilDone('reserve', order);
    await untilMoneyMoved(trial, order);
    money.markUnpredictable(order);
    jobs.letHoldExpire(order);
    if (outcome === 'done') return { order, charge };
  }
  return undefined;
}

/** Makes one hold for each call that an expired hold can get. Let their time pass, and then call `endExpiredHolds`. */
export async function holdsThatWillExpire(trial: HooksTrial): Promise<readonly ExpiringHold[]> {
  const { accounts } = trial.driver;
  if (accounts === undefined) return [];
  const holds: ExpiringHold[] = [];
  for (const { call } of transitionsIn('expired')) {
    const hold = await abandonedHold(trial, sizesToTry(trial, accounts));
    if (hold !== undefined) holds.push({ ...hold, hook: call as ExpiringHold['hook'] });
  }
  return holds;
}

/** Returns what stays wrong with the account, once a job has had time to move the money. */
async function lastingDifference(
  { driver, jobs }: HooksTrial,
  { account, amount }: Charge,
  responses: Pick<ExpiredAccount, 'lateCall' | 'other'>,
): Promise<string | undefined> {
  let difference: string | undefined;
  const isRight = async (): Promise<boolean> => {
    const found = await driver.accounts?.balanceOf(account);
    difference = found && differenceAfterExpiry({ funds: account.funds, amount, ...responses }, found);
    return difference === undefined;
  };
  if (await isRight()) return undefined;
  if (jobs.movesAllClocks) await jobs.skipTime(JOB_MS, isRight);
  await waitUntil(isRight, MAX_LAG_MS);
  return difference;
}

async function endExpiredHold(trial: HooksTrial, { order, charge, hook }: ExpiringHold): Promise<void> {
  const other = trial.driver.furtherOrder({}, charge);
  const reserved = await trial.driver.untilDone('reserve', other);
  const isTaken = reserved === 'done';
  if (reserved === 'unknown') await trial.driver.untilDone('release', other);
  const stateOfOther = isTaken ? 'held' : 'none';
  /** A balance that is wrong already is not the doing of the late call. */
  const wasRight = (await lastingDifference(trial, charge, { other: stateOfOther })) === undefined;
  const lateCall = { hook, outcome: await trial.driver.untilDone(hook, order) };
  const taken = isTaken ? `, and reserve(${other.name}) was done on its account` : '';
  const whatHappened = `The time of the hold of ${order.name} was over${taken}. Then ${hook}(${order.name}) returned "${lateCall.outcome}"`;
  const fail = (saw: string): void => trial.verdict.report({ hook, code: 'hooks/uses-expired-hold', saw }, order);
  const difference = wasRight ? await lastingDifference(trial, charge, { lateCall, other: stateOfOther }) : undefined;
  if (difference !== undefined) fail(`${whatHappened}, and the account ${difference}.`);
  if (!isTaken) return;
  /** The sums may be right although the other order has lost its hold. */
  const posted = await trial.driver.untilDone('post', other);
  if (posted === 'refused') fail(`${whatHappened}, and post(${other.name}) returned "refused". Expected "done".`);
  /** Books may show an expired hold until its end, although another order has its funds. Even such books must not pay both orders. */
  const hasPaidBoth = hook === 'post' && lateCall.outcome === 'done';
  if (posted !== 'done' || !(wasRight || hasPaidBoth)) return;
  const afterPost = await lastingDifference(trial, charge, { lateCall, other: 'paid' });
  if (afterPost !== undefined) fail(`${whatHappened}. After post(${other.name}), the account ${afterPost}.`);
}

/** For each hold, another order takes its funds if they are free. The hold is then posted or released, which must not touch that order. */
export async function endExpiredHolds(trial: HooksTrial, holds: readonly ExpiringHold[]): Promise<void> {
  for (const hold of holds) {
    await endExpiredHold(trial, hold);
    /** The calls have put the account back among the usual comparisons. */
    trial.money.markUnpredictable(hold.order);
  }
}
