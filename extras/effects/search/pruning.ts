/**
 * Leaves out single faults at the SQL statements of an action that sends many, where they can show nothing new. `search.ts` gives `prunedSingleFaults` to the
 * tree search, and `--all` turns it off. The pruning of pairs is in `tree/tree.ts`.
 */
import type { FaultSchedule } from '../../../conformance/harness/search/faults.ts';
import type { InjectionPoint } from '../../../conformance/harness/search/injector.ts';
import { parsePoint, statementAt } from '../history/points.ts';
import type { RunSummary } from './run.ts';

/** An action with no more statements than this keeps all its faults. */
const FEW_STATEMENTS = 20;

/** The text of the statement, if the point is at an SQL statement of an action. */
function sqlAt({ call }: InjectionPoint): string | undefined {
  const { scope, place } = parsePoint(call);
  const statement = statementAt(place);
  return scope !== '' && statement?.isSql ? statement.label : undefined;
}

/** A *series* is the points of one action that send the same concurrent request. Those that send none are one more series. */
function seriesOf({ call }: InjectionPoint): string {
  const { scope, companion } = parsePoint(call);
  return JSON.stringify([scope, companion]);
}

/**
 * Returns the single-fault schedules to run. `root` is the run without faults. Faults at reads are moved to the end, because most races show just before a
 * write, when all that was read is stale.
 */
export function prunedSingleFaults(schedules: readonly FaultSchedule[], root: RunSummary): readonly FaultSchedule[] {
  const allSeries = longSeriesIn(root.points);
  const leftOut = new Set(allSeries.flatMap((series) => redundantPointsIn(series, root)).map(({ id }) => id));
  const readPoints = allSeries.flat().filter((point) => accessAt(point, root)?.isRead);
  const reads = new Set(readPoints.map(({ id }) => id));

  const pointOf = ([fault]: FaultSchedule) => fault?.at ?? '';
  const kept = schedules.filter((schedule) => !leftOut.has(pointOf(schedule)));
  const isAtRead = (schedule: FaultSchedule) => reads.has(pointOf(schedule));
  return [...kept.filter((schedule) => !isAtRead(schedule)), ...kept.filter(isAtRead)];
}

/** The series of the actions that send many statements, each with those of its points that have faults. */
function longSeriesIn(points: readonly InjectionPoint[]): readonly (readonly InjectionPoint[])[] {
  const names = [...new Set(points.map(seriesOf))];
  const actionOf = ([first]: readonly InjectionPoint[]) => parsePoint(first?.call ?? '').scope;
  return names
    .map((name) => points.filter((point) => seriesOf(point) === name && point.faults.length > 0))
    .filter((series) => statementCountOf(actionOf(series), points) > FEW_STATEMENTS);
}

/** Whether the point's statement only reads, and the names of its tables. */
function accessAt(point: InjectionPoint, { tables }: RunSummary): RunSummary['tables'][string] | undefined {
  const sql = sqlAt(point);
  return sql === undefined ? undefined : tables[sql];
}

/**
 * Two kinds of statements need no faults:
 * 1. A read of tables that no action writes. A concurrent request can do nothing before it that it could not do after it.
 * 2. A statement that has the same two neighbours as an earlier time. It is in a loop, whose first and last round stand for the others.
 */
function redundantPointsIn(series: readonly InjectionPoint[], root: RunSummary): readonly InjectionPoint[] {
  const writtenTables = new Set(Object.values(root.tables).flatMap(({ isRead, names }) => (isRead ? [] : names)));
  const knownNeighbourhoods = new Set<string>();
  const redundant: InjectionPoint[] = [];
  for (const [index, point] of series.entries()) {
    if (sqlAt(point) === undefined) continue;
    const access = accessAt(point, root);
    const readsConstants = access?.isRead === true && !access.names.some((table) => writtenTables.has(table));
    const neighbourhood = JSON.stringify([series[index - 1]?.call, point.call, series[index + 1]?.call]);
    if (readsConstants || knownNeighbourhoods.has(neighbourhood)) redundant.push(point);
    knownNeighbourhoods.add(neighbourhood);
  }
  return redundant;
}

function statementCountOf(action: string, points: readonly InjectionPoint[]): number {
  return points.filter((point) => {
    const { scope, companion } = parsePoint(point.call);
    return scope === action && companion === undefined && sqlAt(point) !== undefined;
  }).length;
}
