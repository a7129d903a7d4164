/**
 * Translates the point ids of old saved failures for `renumbering.ts`. With an effects file of version 1 or 2, an id names a statement without its sender and
 * its store: `pay/sql(COMMIT)#2` is the second COMMIT of any sender. The current id may be `pay/worker>database sql(COMMIT)#1`, where `worker>database` is the
 * *edge*. Only a run shows who sends the statement, so such a schedule is migrated when it is replayed. Old ids also say `another consumer` for a second
 * worker, where current ones say `another replica`.
 */
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import {
  edgeAt,
  numberOfPoint,
  parsePoint,
  pointIdWithoutNumber,
  statementAt,
  withoutEdge,
} from '../history/points.ts';
import type { RunSummary } from './run.ts';

/** Returns the id of a point as an old failure has it, without the edge and the number. */
function olderCallOf(id: string): string {
  const { place } = parsePoint(id);
  return pointIdWithoutNumber(id).replace(place, () => withoutEdge(place));
}

function isOlderId(id: string): boolean {
  const { place } = parsePoint(id);
  return statementAt(place) !== undefined && edgeAt(place) === undefined;
}

type Points = Pick<RunSummary, 'points'>;

/** Returns the current id of the point in the run. An old number also counted polls, so a number that is too high means the last such point. */
function pointFor(id: string, { points }: Points): string | undefined {
  if (!isOlderId(id)) return points.find((point) => point.id === id)?.id;
  const alike = points.filter((point) => olderCallOf(point.id) === pointIdWithoutNumber(id));
  return (alike[numberOfPoint(id) - 1] ?? alike.at(-1))?.id;
}

/** Returns the id of that point of the run, or the given id if the run has no such point. */
export function currentIdOf(id: string, run: Points): string {
  const withReplica = id.replace(/ and another consumer(?=#\d+$)/, ' and another replica');
  return pointFor(id, run) ?? pointFor(withReplica, run) ?? id;
}

/**
 * Each fault is looked up in a run that has the faults before it. That run also has the fault under its older id, where it is not injected.
 * A statement that searches leave out, such as `XA START`, is a point only if the schedule names it.
 */
export async function migratedSchedule(
  saved: FaultSchedule,
  root: RunSummary,
  runSchedule: (schedule: FaultSchedule) => Promise<RunSummary | undefined>,
): Promise<FaultSchedule> {
  let schedule: FaultSchedule = [];
  for (const step of saved) {
    const isKnownToRoot = schedule.length === 0 && currentIdOf(step.at, root) !== step.at;
    const run = isOlderId(step.at) && !isKnownToRoot ? await runSchedule([...schedule, step]) : root;
    schedule = [...schedule, { ...step, at: currentIdOf(step.at, run ?? root) }];
  }
  return schedule;
}
