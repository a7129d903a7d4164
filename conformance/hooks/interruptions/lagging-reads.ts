/**
 * Lets calls run while the read replica of their store lacks the last write. For example, an order is reserved, the replay of the replica is
 * paused, and the order is posted. The replica then still shows the hold, and `lookup` must be "done" all the same.
 *
 * All calls share one lag. The suite reads the books only before and after it, since the vendor's ledger may rightly use the replica.
 */
import { within } from '../../io/clock.ts';
import { newAccount } from '../money/accounts.ts';
import { isCall, type Transition } from '../order/machine.ts';
import type { CallToMake, CompletedCall } from '../record/facts.ts';
import { HOOK_TIMEOUT_MS } from '../record/retries.ts';
import { fundsTakingHook, newCompetingOrder } from '../trial/competitor.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { applyEvents, orderForPath } from './transitions.ts';

const USUAL_AMOUNT = 1_800;
/** A right hook may wait until the replica has caught up. So the lag ends if one write or call takes so long, well before its timeout. */
const LONGEST_STEP_MS = HOOK_TIMEOUT_MS / 2;

/** Makes the write that the replica is to miss, and returns the call that follows. It returns undefined if the write was not done. */
type MissedWrite = () => Promise<CallToMake | undefined>;

/** One order takes two thirds of the funds of an account, and a second then asks for as much. That needs a ledger whose balances have `free`. */
function lastFundsTaken({ driver }: HooksTrial): readonly MissedWrite[] {
  if (driver.accounts?.showsFreeFunds !== true) return [];
  // The hook that takes the funds is `reserve`, or `post` for post-only hooks. `newCompetingOrder` makes a second order on the same account.
  const [hook, amount] = [fundsTakingHook(driver), driver.accounts.scale.amountFor(USUAL_AMOUNT)];
  const first = driver.furtherOrder({}, { amount, account: newAccount(Math.ceil(1.5 * amount)) });
  const second = newCompetingOrder(driver, first);
  return [async () => ((await driver.untilDone(hook, first)) === 'done' ? [hook, second] : undefined)];
}

/** The replica misses the last write on the path to each state, and the write that has taken the last funds. */
async function writesToMiss(trial: HooksTrial, transitions: readonly Transition[]): Promise<readonly MissedWrite[]> {
  const writes = transitions[0]?.call === fundsTakingHook(trial.driver) ? [...lastFundsTaken(trial)] : [];
  for (const { call, path } of transitions) {
    const write = path.filter(isCall).findLast((hook) => hook !== 'lookUp');
    const writesNothing = write === 'reserve' && (!trial.canReserve || path.includes('lack of funds'));
    if (write === undefined || writesNothing) continue;
    const at = path.lastIndexOf(write);
    const order = await applyEvents(trial, orderForPath(trial, path), path.slice(0, at));
    /** A checked lookup would read the books. */
    const eventsAfterWrite = path.slice(at + 1).filter((event) => event !== 'lookUp');
    writes.push(async () => {
      const isDone = (await trial.driver.untilDone(write, order)) === 'done';
      return isDone ? [call, await applyEvents(trial, order, eventsAfterWrite)] : undefined;
    });
  }
  return writes;
}

/** Makes all writes and then the calls that follow them, while the replicas lag. No response is checked yet. */
async function callsDuringLag(
  { driver }: HooksTrial,
  writes: readonly MissedWrite[],
): Promise<readonly CompletedCall[]> {
  const { readReplicas } = driver.fixture;
  let lags = true;
  async function endLag(): Promise<void> {
    lags = false;
    for (const replica of readReplicas) await replica.endLag();
  }
  async function endingLagIfSlow<Result>(step: Promise<Result>): Promise<Result> {
    const hasEnded = await within(
      step.then(() => true),
      LONGEST_STEP_MS,
    );
    if (hasEnded === undefined) await endLag();
    return step;
  }
  const calls: CallToMake[] = [];
  const completed: CompletedCall[] = [];
  try {
    for (const replica of readReplicas) await replica.beginLag();
    driver.note('fault', 'the read replica begins to lag, and lacks all further writes');
    for (const write of writes) {
      const call = await endingLagIfSlow(write());
      if (call !== undefined) calls.push(call);
    }
    for (const [hook, order] of calls) {
      const meetsLag = lags;
      driver.accounts?.markSuspectCall(hook, order);
      const called = await endingLagIfSlow(driver.call(hook, order));
      if (meetsLag) driver.history.add({ type: 'call met', called, met: 'lagging reads' });
      completed.push(called);
    }
    return completed;
  } finally {
    await endLag();
  }
}

/**
 * Returns the calls that have met the lag. Their orders are still to be ended. A *transition* is a call with the `path` of events that brings an order into its
 * state.
 */
export async function tryLaggingReads(
  trial: HooksTrial,
  transitions: readonly Transition[],
): Promise<readonly CompletedCall[]> {
  const { driver } = trial;
  if (driver.fixture.readReplicas.length === 0) return [];
  driver.beginTrace();
  const writes = await writesToMiss(trial, transitions);
  await driver.prepare();
  const completed = await callsDuringLag(trial, writes);
  trial.attempts += completed.length;
  const calls = completed.map(({ hook, order }): CallToMake => [hook, order]);
  return trial.calls.together(calls, async () => completed);
}
