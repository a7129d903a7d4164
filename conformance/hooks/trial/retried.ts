/**
 * A retry loop for calls and readings whose results no duty checks, such as a lookup that only waits for the hooks to start. `checked-calls.ts` has the
 * checked retries.
 */

import { sleep } from '../../io/clock.ts';
import type { HookResponse } from '../../kit/hooks/wire.ts';
import { isDefinite } from '../record/calls.ts';
import { MAX_LAG_MS, RETRY_DELAYS_MS } from '../record/retries.ts';

/** Repeats the attempt after each delay, until its result is good. Returns the last result. */
export async function retryUntil<Result>(
  attempt: () => Promise<Result>,
  isGood: (result: Result) => boolean,
  delaysMs = RETRY_DELAYS_MS,
): Promise<Result> {
  let result = await attempt();
  for (const delayMs of delaysMs) {
    if (isGood(result)) break;
    await sleep(delayMs);
    result = await attempt();
  }
  return result;
}

/** Returns what the check finds, but only if a second check still finds something after the time that a balance may lag. */
export const findingIfItLasts = <Wrong>(check: () => Promise<Wrong | undefined>): Promise<Wrong | undefined> =>
  retryUntil(check, (wrong) => wrong === undefined, [MAX_LAG_MS]);

export const hasDefiniteOutcome = ({ outcome }: HookResponse): boolean => isDefinite(outcome);
