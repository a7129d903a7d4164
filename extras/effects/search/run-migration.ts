/** A run that release 0.4 has stored does not say which cases it exercised. There a fitting fault at the case's resource must do. */
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { parsePoint } from '../history/points.ts';
import type { Run } from './run.ts';
import type { Node } from './tree/tree.ts';

const resourceAt = (point: string): string | undefined => parsePoint(point).scope.split('.')[0];

/** The case `id` is about the resource `name`, and needs one of these `faults`, if any are given. */
export function hasExercised(
  { run, schedule }: Node<Run>,
  id: string,
  name: string | null,
  faults?: readonly FaultName[],
): boolean {
  if (run.exercised !== undefined) return run.exercised.includes(id);
  return faults === undefined || schedule.some(({ at, fault }) => faults.includes(fault) && resourceAt(at) === name);
}
