/**
 * Tells `coverage.ts` whether a run has exercised a case, that is, whether the situation arose that the case's rule is about. A run that release 0.4 has stored
 * lacks the field `exercised`. For such a run, it is enough that the schedule has a fitting fault at the case's resource.
 */
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { parsePoint } from '../history/points.ts';
import type { RunSummary } from './run.ts';
import type { ScheduleWithRun } from './tree/tree.ts';

/** The scope of a point, which is the part of its id before the slash, begins with the name of the resource. */
const resourceAt = (point: string): string | undefined => parsePoint(point).scope.split('.')[0];

/** The case `id` is about the resource `name`, and needs one of these `faults`, if any are given. */
export function hasExercised(
  { run, schedule }: ScheduleWithRun<RunSummary>,
  id: string,
  name: string | null,
  faults?: readonly FaultName[],
): boolean {
  if (run.exercised !== undefined) return run.exercised.includes(id);
  return faults === undefined || schedule.some(({ at, fault }) => faults.includes(fault) && resourceAt(at) === name);
}
