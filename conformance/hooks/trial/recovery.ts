/**
 * Right hooks may give no definite response for a minute or more. This file says whether a call gets further tries after its usual ones:
 *
 * | Before the call | Why the hooks may be unavailable | Further tries |
 * | --- | --- | --- |
 * | the service or one replica was killed, and all clocks can move | its lease is still in the store | three, each after 16 skipped minutes |
 * | many requests have failed | a circuit breaker is open | for 65 s of real time |
 * | a connection to a store was lost | the store keeps the locks of that connection | for 100 s of real time |
 */

import { preciseTime } from '../../io/clock.ts';
import { hasKilledService } from '../record/circumstances.ts';
import { mayBreakerBeOpen, mayLostLockRemain, RETRY_DELAYS_MS } from '../record/retries.ts';
import { traceOf } from '../record/trace.ts';
import type { BackgroundJobs } from './background-jobs.ts';
import type { HooksDriver } from './driver.ts';

const LEASE_SKIPS = { count: 3, minutes: 16 } as const;

/**
 * Returns whether the call gets a further try. `tries` counts the tries so far. If the case has no clock yet and needs one, this ends the trial, and the
 * case is rerun.
 */
export async function waitsForRecovery(driver: HooksDriver, jobs: BackgroundJobs, tries: number): Promise<boolean> {
  const { history } = driver;
  const trace = traceOf(history);
  const hasLostReplica = trace.events.some((event) => event.type === 'call' && event.called.met === 'killed replica');
  const mayHaveLeftLease = hasKilledService(trace) || hasLostReplica;
  if (mayHaveLeftLease) jobs.rerunIfNoClock();
  if (!mayHaveLeftLease || !jobs.movesAllClocks)
    return mayBreakerBeOpen(history, preciseTime()) || mayLostLockRemain(history, preciseTime());
  if (tries >= RETRY_DELAYS_MS.length + LEASE_SKIPS.count) return false;
  driver.note('fault', `${LEASE_SKIPS.minutes} minutes pass`);
  await jobs.skipTime(LEASE_SKIPS.minutes * 60_000);
  return true;
}
