/**
 * Lets calls run while the read replica of their store lacks the last write. For example, an order is reserved, the store is copied, and
 * the order is posted. Its `lookup` then finds only the copy at the URL for reads, and must still be "done".
 *
 * All calls share one copy. The suite reads the books only before and after the lag, since the vendor's ledger may rightly use the replica.
 */
import { sleep } from '../../io/clock.ts';
import { summarizeThrown } from '../../io/thrown.ts';
import { newAccount } from '../money/accounts.ts';
import { isCall, type Transition } from '../order/machine.ts';
import { isDefinite } from '../record/calls.ts';
import type { CallToMake, CompletedCall } from '../record/facts.ts';
import type { StoreSnapshot } from '../stores/store.ts';
import { fundsTakingHook, newCompetingOrder } from '../trial/competitor.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { applyEvents, orderForPath } from './transitions.ts';

/** A client may need a try or two to notice that its connections were cut. */
const TRIES = 3;
const RETRY_MS = 50;
const USUAL_AMOUNT = 1_800;

/** Makes the write that the replica is to miss, and returns the call that follows. It returns undefined if the write was not done. */
type MissedWrite = () => Promise<CallToMake | undefined>;

const usesReadReplica = ({ driver }: HooksTrial): boolean =>
  driver.fixture.stores.some(({ readReplica }) => readReplica?.isUsed === true);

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
    const last = path.findLastIndex((event) => isCall(event) && event !== 'lookUp');
    if (last === -1) continue;
    const order = await applyEvents(trial, orderForPath(trial, path), path.slice(0, last));
    writes.push(async () => [call, await applyEvents(trial, order, path.slice(last))]);
  }
  return writes;
}

async function takeSnapshots({ driver, findings }: HooksTrial): Promise<readonly StoreSnapshot[]> {
  const snapshots: StoreSnapshot[] = [];
  for (const replica of new Set(driver.fixture.stores.map(({ readReplica }) => readReplica))) {
    if (replica?.isUsed !== true) continue;
    await replica.takeSnapshot().then(
      (snapshot) => snapshots.push(snapshot),
      (error) => findings.gaps.add(`a read replica that lags, since ${summarizeThrown(error).message}`),
    );
  }
  return snapshots;
}

/** Returns the first definite response, or else the first response. Only that one may be compared with the books from before all tries. */
async function callWithRetries({ driver }: HooksTrial, [hook, order]: CallToMake): Promise<CompletedCall> {
  const tries: CompletedCall[] = [];
  driver.accounts?.markSuspectCall(hook, order);
  while (tries.length < TRIES && tries.at(-1)?.hasTimedOut !== true) {
    await sleep(RETRY_MS);
    const called = await driver.call(hook, order);
    driver.history.add({ type: 'call met', called, met: 'lagging reads' });
    if (isDefinite(called.outcome)) return called;
    tries.push(called);
  }
  return tries[0] as CompletedCall;
}

/**
 * Returns the calls that have met the lag. Their orders are still to be ended. A *transition* is a call with the `path` of events that brings an order into its
 * state. From `show` to `end`, the replica serves its snapshot.
 */
export async function tryLaggingReads(
  trial: HooksTrial,
  transitions: readonly Transition[],
): Promise<readonly CompletedCall[]> {
  const { driver } = trial;
  if (!usesReadReplica(trial)) return [];
  driver.beginTrace();
  const writes = await writesToMiss(trial, transitions);
  await driver.prepare();
  const snapshots = await takeSnapshots(trial);
  const endLag = () => Promise.all(snapshots.map((snapshot) => snapshot.end()));
  const calls: CallToMake[] = [];
  async function sendDuringLag(): Promise<readonly CompletedCall[]> {
    driver.fixture.beforeFault();
    for (const snapshot of snapshots) snapshot.show();
    driver.noteLostConnection();
    driver.note('fault', 'the read replica lags, and lacks the last write');
    const completed: CompletedCall[] = [];
    for (const call of calls) completed.push(await callWithRetries(trial, call));
    await endLag();
    return completed;
  }
  try {
    for (const write of writes) {
      const call = await write();
      if (call !== undefined) calls.push(call);
    }
    trial.attempts += calls.length;
    return await trial.calls.together(calls, sendDuringLag);
  } finally {
    await endLag();
  }
}
