/** Which single faults are left out of an action that sends many statements. Nothing here plays anything. */
import type { FaultSchedule } from '../../../search/faults.ts';
import type { Point } from '../../../search/tree.ts';
import { parsePoint, statementAt } from '../history/points.ts';
import type { Run } from './run.ts';

/** An action with no more statements than this keeps all its faults. */
const FEW_STATEMENTS = 20;

function sqlAt({ call }: Point): string | undefined {
  const { scope, place } = parsePoint(call);
  const statement = statementAt(place);
  return scope !== '' && statement?.isSql ? statement.label : undefined;
}

/** The points of one action make a series for each concurrent request, and one more for all other faults. */
function seriesOf({ call }: Point): string {
  const { scope, companion } = parsePoint(call);
  return JSON.stringify([scope, companion]);
}

/**
 * Two kinds of points are left out:
 * 1. A read of tables that no action writes. A rival before it can do nothing that it could not do after it.
 * 2. A statement between the same two neighbours as before. It is inside a loop, whose first and last round stand for the others.
 *
 * Faults at reads come last, because most races show just before a write, when all that was read is stale.
 */
export function prunedSingles(schedules: readonly FaultSchedule[], { points, tables }: Run): readonly FaultSchedule[] {
  const writtenTables = new Set(Object.values(tables).flatMap(({ isRead, names }) => (isRead ? [] : names)));
  const leftOut = new Set<string>();
  const reads = new Set<string>();
  for (const name of new Set(points.map(seriesOf))) {
    const series = points.filter((point) => seriesOf(point) === name && point.faults.length > 0);
    if (statementCountOf(parsePoint(series[0]?.call ?? '').scope, points) <= FEW_STATEMENTS) continue;
    const knownRounds = new Set<string>();
    for (const [index, point] of series.entries()) {
      const sql = sqlAt(point);
      if (sql === undefined) continue;
      const { isRead = false, names = [] } = tables[sql] ?? {};
      const readsConstants = isRead && !names.some((table) => writtenTables.has(table));
      const round = JSON.stringify([series[index - 1]?.call, point.call, series[index + 1]?.call]);
      if (readsConstants || knownRounds.has(round)) leftOut.add(point.id);
      if (isRead) reads.add(point.id);
      knownRounds.add(round);
    }
  }
  const pointOf = ([first]: FaultSchedule) => first?.at ?? '';
  const kept = schedules.filter((schedule) => !leftOut.has(pointOf(schedule)));
  return kept.sort((a, b) => Number(reads.has(pointOf(a))) - Number(reads.has(pointOf(b))));
}

function statementCountOf(action: string, points: readonly Point[]): number {
  return points.filter((point) => {
    const { scope, companion } = parsePoint(point.call);
    return scope === action && companion === undefined && sqlAt(point) !== undefined;
  }).length;
}
