/**
 * Finds out how long a hold the hooks accept. Hooks may decline a hold that they cannot keep, such as one beyond the seven days of a card.
 * So no response to such a reserve is checked, and only a hold that the hooks have accepted binds them.
 */
import { MINUTE, SECOND } from '../../harness/effects-file/lengths.ts';
import type { CompletedCall, Order } from '../record/facts.ts';
import { judgeChanges } from '../record/judge-changes.ts';
import { RETRY_DELAYS_MS } from '../record/retries.ts';
import { USUAL_HOLD_MS } from './driver.ts';
import { retryUntil } from './retried.ts';
import type { HooksTrial } from './trial.ts';

/**
 * Hooks may decline by an exception, so a reserve gets only these delays before its further tries, and not all of `RETRY_DELAYS_MS`, which take three
 * seconds.
 */
const DELAYS_MS = RETRY_DELAYS_MS.slice(0, 3);

/** Returns a further order with a hold of this length, or undefined if the hooks decline. Its account is left out of the comparisons. */
export async function holdIfAccepted(trial: HooksTrial, holdMs: number): Promise<Order | undefined> {
  const { driver, money, verdict } = trial;
  const order = driver.furtherOrder({ holdMs });
  const isAnswered = ({ outcome }: CompletedCall): boolean => outcome === 'done' || outcome === 'refused';
  const called = await retryUntil(() => driver.call('reserve', order), isAnswered, DELAYS_MS);
  const mayHaveHold = driver.history.calls.some((each) => each.order === order && each.outcome === 'unknown');
  driver.advancePhase(called);
  const isAccepted = called.outcome === 'done';
  /** The test provider shows the length of a hold at once. */
  if (isAccepted) verdict.report(judgeChanges(called, driver.provider.books.compared), called);
  else if (mayHaveHold) await trial.driver.untilDone('release', order);
  money.ignoreAccountOf(order);
  return isAccepted ? order : undefined;
}

async function acceptsHold(trial: HooksTrial, holdMs: number): Promise<boolean> {
  const order = await holdIfAccepted(trial, holdMs);
  if (order === undefined) return false;
  await trial.driver.untilDone('release', order);
  trial.money.ignoreAccountOf(order);
  return true;
}

/** Returns the longest hold up to `mostMs` that the hooks accept. A bisection finds that length to the minute, and skips no time. */
export async function longestHoldMs(trial: HooksTrial, mostMs: number): Promise<number> {
  const firstTryMs = Math.min(mostMs, trial.setup.program.statedHoldMs);
  if (await acceptsHold(trial, firstTryMs)) return firstTryMs;
  let [acceptedMs, declinedMs] = [USUAL_HOLD_MS, firstTryMs];
  while (declinedMs - acceptedMs > MINUTE) {
    const middleMs = Math.round((acceptedMs + declinedMs) / 2 / SECOND) * SECOND;
    if (await acceptsHold(trial, middleMs)) acceptedMs = middleMs;
    else declinedMs = middleMs;
  }
  return acceptedMs;
}
