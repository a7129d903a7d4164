/**
 * Keeps a search from hanging. A run's watchdog limits only the waits for the program. The harness also waits for helper processes, such as a database server
 * or the process that holds a network namespace open, both in and between runs. If one never answers, the search must end with an error. So `runner.ts` wraps
 * each run in `rejectIfHarnessStalls`.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { preciseTime, within } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';

/** This is longer than a database server may take to be installed and started. */
const HELPER_TIMEOUT_MS = 5 * 60_000;

/** Returns how long a job may be inactive. A program may compute for `limits.runMs` while the harness only waits for it to become idle. */
export const stallTimeOf = ({ limits }: Spec): number => limits.runMs + HELPER_TIMEOUT_MS;

export interface Activity {
  /** What the job does at present, as the error words it: "restoring the stores after a run". */
  readonly step: string;
  /** `time` is a value that `preciseTime` has returned. */
  wasActiveAfter(time: number): boolean;
}

/** Returns the result of the work. It rejects once a whole `stallMs` has passed without activity, and the caller must then end what the work uses. */
export async function rejectIfHarnessStalls<T>(work: Promise<T>, activity: Activity, stallMs: number): Promise<T> {
  const wrapped = work.then((value) => ({ value }));
  for (;;) {
    const began = preciseTime();
    const result = await within(wrapped, stallMs);
    if (result !== undefined) return result.value;
    if (activity.wasActiveAfter(began)) continue;
    const stall = `the harness has stood still for ${Math.round(stallMs / 1000)} s while it was ${activity.step}`;
    throw new CouldNotRun('harness', `${stall}: check that the database server still answers, if the file has one`);
  }
}
