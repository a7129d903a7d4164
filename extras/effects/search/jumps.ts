/**
 * Chooses for `runner.ts` how far the fault `time-passes` makes the clock *jump*, which a schedule does not say. The search tries the longest jump. A failure
 * is confirmed with the shortest one that still causes it, so that the report can say "16 minutes pass" for a timeout of 15. `JUMP_LENGTHS_MS` has the
 * lengths to try, in ascending order.
 */

import { DEFAULT_HORIZON_MS } from '../../../conformance/harness/effects-file/horizon.ts';
import { durationAsText } from '../../../conformance/harness/effects-file/lengths.ts';
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import { remark } from '../../../properties/results/remarks/index.ts';
import { JUMP_LENGTHS_MS } from '../clock/jump-lengths.ts';
import type { RunSummary } from './run.ts';

type RunSchedule = (schedule: FaultSchedule) => Promise<RunSummary | undefined>;

export const withClockJumpLength = (schedule: FaultSchedule, ms: number | undefined): FaultSchedule =>
  schedule.map((step) => (step.fault === 'time-passes' && ms !== undefined ? { ...step, ms } : step));

/** At most this many shorter jumps are tried after the run with the longest has passed. */
const MAX_SHORTER_JUMPS = 3;

const fails = (run: RunSummary | undefined): boolean => run !== undefined && run.broken.length > 0;

/** Whether the schedule has a jump whose length is not chosen yet. */
export const hasJumpWithoutLength = (schedule: FaultSchedule): boolean =>
  schedule.some(({ fault, ms }) => fault === 'time-passes' && ms === undefined);

/**
 * A long jump can hide a bug, because the caller gives up or a payment page expires on the way. `turnMs` says when that last
 * happened. So if a run passes, a jump that ends just before that moment is tried too.
 */
export async function searchJumps(schedule: FaultSchedule, runSchedule: RunSchedule): Promise<RunSummary | undefined> {
  const longest = await runSchedule(schedule);
  let run = longest;
  for (let tries = 0; tries < MAX_SHORTER_JUMPS && !fails(run); tries++) {
    const turnMs = run?.time?.turnMs ?? 0;
    const ms = JUMP_LENGTHS_MS.findLast((each) => each < turnMs);
    if (ms === undefined) break;
    run = await runSchedule(withClockJumpLength(schedule, ms));
  }
  return run === undefined || fails(run) ? run : longest;
}

/**
 * Finds the shortest failing jump by cheap runs (`runSchedule`), and repeats it by `confirm`, which moves the clock in exact steps. A jump of `failingMs` is
 * known to fail.
 */
export async function confirmShortestJump(
  schedule: FaultSchedule,
  failingMs: number,
  runSchedule: RunSchedule,
  confirm: RunSchedule,
): Promise<RunSummary | undefined> {
  const lengths = [...JUMP_LENGTHS_MS.filter((each) => each < failingMs), failingMs];
  let [low, high] = [0, lengths.length - 1];
  while (low < high) {
    /** Most timeouts are short, so the bisection cuts off the lower third. */
    const probe = Math.floor((2 * low + high) / 3);
    if (fails(await runSchedule(withClockJumpLength(schedule, lengths[probe])))) high = probe;
    else low = probe + 1;
  }
  const shortest = lengths[high] ?? failingMs;
  /** In exact steps a poller may notice the same timeout a little later, so about twice the length is tried too. */
  const doubled = lengths.find((each) => each >= 2 * shortest) ?? failingMs;
  /** A periodic timer has another phase on a new start. Beyond the horizon even exact steps make timers late. */
  const longest = Math.max(doubled, Math.min(failingMs, DEFAULT_HORIZON_MS));
  let run: RunSummary | undefined;
  for (const ms of new Set([shortest, doubled, longest]))
    if (!fails(run)) run = await confirm(withClockJumpLength(schedule, ms));
  if (run === undefined || fails(run) || longest === failingMs) return run;
  const gap = `waits of more than ${durationAsText(longest)} were not judged, since they fail if the program's timers are late`;
  return { ...run, warnings: [...run.warnings, remark('real-time', gap)] };
}
