/** Which single faults are left out of an action that sends many statements. Nothing here plays anything. */
import type { FaultSchedule } from '../../search/faults.ts';
import type { Point } from '../../search/tree.ts';
import type { Run } from './subjects/run.ts';

/** An action with no more statements than this keeps all its faults. */
const FEW_STATEMENTS = 20;

/** A point is `ACTION/sql(STATEMENT)`, and ` and PARTNER` after it if a rival can meet it there. */
const STATEMENT = /^[^/]*\/sql\((.*)\)[^()]*$/s;
const statementAt = ({ call }: Point): string | undefined => STATEMENT.exec(call)?.[1];

/** The points of one action for one partner, or for its other faults, make a line. */
const lineOf = ({ call }: Point): string =>
  `${call.slice(0, call.indexOf('/'))}${/ and [^()]*$/.exec(call)?.[0] ?? ''}`;

/**
 * 1. A rival before a read can do nothing that it could not do after it, unless some action writes a table of that read.
 * 2. A statement between the same two neighbours as before is inside a loop, whose first and last round stand for the others.
 * Faults at reads come last, because most races show just before a write, when all that was read is stale.
 */
export function prunedSingles(schedules: readonly FaultSchedule[], { points, tables }: Run): readonly FaultSchedule[] {
  const writes = Object.values(tables).filter(({ isRead }) => !isRead);
  const written = new Set(writes.flatMap(({ names }) => names));
  const isConstant = (statement: string) => {
    const { isRead = false, names = [] } = tables[statement] ?? {};
    return isRead && !names.some((name) => written.has(name));
  };
  const [left, later] = [new Set<string>(), new Set<string>()];
  for (const name of new Set(points.map(lineOf))) {
    const line = points.filter((point) => lineOf(point) === name && point.faults.length > 0);
    const action = points.filter((point) => lineOf(point) === name.replace(/ and .*/, ''));
    if (action.filter(statementAt).length <= FEW_STATEMENTS) continue;
    const rounds = new Set<string>();
    for (const [index, point] of line.entries()) {
      const statement = statementAt(point);
      const round = JSON.stringify([line[index - 1]?.call, point.call, line[index + 1]?.call]);
      if (statement !== undefined && (rounds.has(round) || isConstant(statement))) left.add(point.id);
      if (tables[statement ?? '']?.isRead === true) later.add(point.id);
      rounds.add(round);
    }
  }
  const isIn = (ids: ReadonlySet<string>, [first]: FaultSchedule) => Number(ids.has(first?.at ?? ''));
  return schedules.filter((each) => isIn(left, each) === 0).sort((a, b) => isIn(later, a) - isIn(later, b));
}
