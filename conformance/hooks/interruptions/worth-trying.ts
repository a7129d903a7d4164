/**
 * Says at which steps of a call a row of `table.ts` is tried, and at which replicas. An attempt is left out if another one shows the same.
 *
 * *Across replicas*, a rival or a retry meets another process, so no lock or mark in memory can hide what happens in the store. *At one
 * replica*, it meets whatever the interrupted call has left in memory. For example, a call with one transaction gets these attempts:
 *
 * | Row                           | `BEGIN`        | `UPDATE`       | `COMMIT`        |
 * | ----------------------------- | -------------- | -------------- | --------------- |
 * | a rival                       | at one replica | both           | both            |
 * | an error, or a cut connection | at one replica | at one replica | both            |
 * | a lost reply                  |                |                | both            |
 * | a kill of the service         |                |                | across replicas |
 */
import type { CallStep } from '../pause-points/pause-points.ts';
import type { Interruption } from './table.ts';

/**
 * Without replicas or without a ledger, there is `only` one round. The first of two rounds has each row at each step, and the second has the other route where
 * that can show more.
 */
export type Round = 'only' | 'first' | 'second';

/** Which rounds a row gets where there can be two. With `one`, all attempts are across replicas. */
export type Rounds = 'one' | 'first' | 'both';

type Route = 'across replicas' | 'at one replica' | 'left out';

/**
 * True if the row's field `before` allows this step. A lasting write is one that does not merely continue a transaction or a file. `inTransaction` is set if
 * the step leaves a transaction open.
 */
export function isTriedBefore({ isWrite, continuesWrite, inTransaction }: CallStep, { before }: Interruption): boolean {
  if (before === undefined) return true;
  if (before === 'each step that leaves no transaction open') return inTransaction === undefined;
  return isWrite && !(before.startsWith('each lasting write') && continuesWrite);
}

/**
 * Another process cannot tell whether a call is paused before `BEGIN` or before the next statement. And a fault inside a transaction leaves
 * the same books as one at its commit, so only the error handler of that statement remains to be tried. One replica meets whatever that
 * handler leaves, except for a lock of the session, which the same connection may take again. Only the fault at the commit shows such a lock.
 */
const isAllAboutMemory = ({ inTransaction }: CallStep, { kind }: Interruption): boolean =>
  kind === 'concurrent call' ? inTransaction === 'begins it' : inTransaction !== undefined;

export function routeOf(round: Round, step: CallStep, row: Interruption): Route {
  if (round === 'only') return 'across replicas';
  /** A kill leaves nothing in memory. */
  if (row.kind === 'kill') return round === 'first' ? 'across replicas' : 'left out';
  if (isAllAboutMemory(step, row)) return round === 'first' ? 'at one replica' : 'left out';
  return round === 'first' ? 'across replicas' : 'at one replica';
}
