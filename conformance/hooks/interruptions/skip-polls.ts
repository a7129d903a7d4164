/**
 * Serves the interruption `stays-pending`, in which the relay responds to each poll of a call with the reply to the poll before (a *stale* reply). This file
 * moves the clocks from poll to poll meanwhile, so that minutes of polling take a moment. `clock.skipSilence` moves them until the hooks send their next
 * request.
 */

import { sleep } from '../../io/clock.ts';
import type { Fixture } from '../fixture/fixture.ts';
import { POLL_MS } from '../pause-points/idle.ts';
import { hasMetStaleReply } from '../record/calls.ts';
import type { CallRecord } from '../record/facts.ts';

/**
 * Resolves when the call has ended, or once `pendingMs` have been skipped. The next poll then gets the real reply. If the clock of the hooks
 * cannot be moved, the call polls in real time until its timeout.
 */
export async function skipPolls(called: CallRecord, { clock, provider }: Fixture, pendingMs: number): Promise<void> {
  let hasEnded = false;
  const isOver = (): boolean => hasEnded;
  const end = (): void => {
    hasEnded = true;
  };
  called.ended.then(end, end);
  const lastSkippedMs = (clock?.skippedMs ?? 0) + pendingMs;
  while (clock !== undefined && !isOver() && clock.skippedMs < lastSkippedMs) {
    const { skippedMs } = clock;
    /** A skip before the first repeated reply would let the service finish the operation before any poll has found it pending. */
    if (hasMetStaleReply(called))
      await clock.skipSilence({ longestMs: lastSkippedMs - skippedMs, clientPort: undefined, isOver });
    if (clock.skippedMs === skippedMs) await sleep(POLL_MS);
  }
  if (clock === undefined) await called.ended;
  provider.staleFaults.delete(called);
}
