/**
 * The faults `down` and `deaf` are outages of a provider, and end after some tries or some time. A program may just retry until then, so its code for giving up
 * never runs. `runner.ts` therefore passes each schedule through this file, which runs such a one again with a much longer outage.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { longOutageOf, usualOutageOf } from '../file/outages.ts';
import type { RunOnce } from './gap-search.ts';
import type { RunRequest } from './job.ts';
import { missedScheduledFault } from './levels.ts';
import { hasPassed, type RunSummary } from './run.ts';

/**
 * Runs the schedule, and runs it again with the long outage if that is called for. The replay of a stored failure also goes through
 * this function, so a stored schedule need not say which outage it had.
 */
export async function runWithLongOutageIfNeeded(
  runRequest: RunRequest,
  spec: Spec,
  runOnce: RunOnce,
): Promise<RunSummary | undefined> {
  const usual = await runOnce(runRequest);
  if (usual === undefined || !needsLongOutage(usual, runRequest, spec)) return usual;

  const long = await runOnce({ ...runRequest, isOutageLong: true });
  if (
    long === undefined ||
    long.unjudged !== null ||
    missedScheduledFault({ schedule: runRequest.schedule, run: long })
  )
    return usual;
  /**
   * The limits on time and calls are meant for the usual outage, so a program that reaches one in the long outage is not
   * blamed.
   */
  const hasReachedLimit = long.harms.some(({ rule }) => rule === 'EFFECT-ENDS');
  if (hasReachedLimit) return usual;
  if (long.broken.length > 0) return long;
  /**
   * Both have passed. Only the long run can tell whether to warn that the program never gave up, and the rules were exercised
   * by both.
   */
  return { ...usual, warnings: long.warnings, exercised: [...(usual.exercised ?? []), ...(long.exercised ?? [])] };
}

/** Whether the outage was the schedule's only fault, the program passed by outlasting it, and the file's limits allow a longer one. */
function needsLongOutage(usual: RunSummary, { schedule }: RunRequest, spec: Spec): boolean {
  const [outage, ...otherFaults] = schedule;
  if (outage === undefined || otherFaults.length > 0) return false;
  if (!hasPassed(usual) || usual.hasOutlastedOutage !== true) return false;
  return !isDeepStrictEqual(longOutageOf(spec, outage.fault, usual.time !== undefined), usualOutageOf(spec));
}
