/**
 * Says at which steps of a call a row of `table.ts` is tried. An attempt is left out if another attempt shows the same.
 *
 * With replicas, the loop tries the rows twice. *Across replicas*, a rival or a retry meets another process, so no lock or mark in memory
 * can hide what happens in the store. *At one replica*, it meets whatever the interrupted call has left in memory. For example, a call that
 * sends `BEGIN`, `UPDATE` and `COMMIT` gets these attempts:
 *
 * | Row                           | Across replicas | At one replica        | Without replicas      |
 * | ----------------------------- | --------------- | --------------------- | --------------------- |
 * | a copy of the call            | UPDATE, COMMIT  | BEGIN, UPDATE, COMMIT | BEGIN, UPDATE, COMMIT |
 * | another hook of another order | UPDATE, COMMIT  |                       | BEGIN, UPDATE, COMMIT |
 * | an error, or a cut connection | COMMIT          | BEGIN, UPDATE, COMMIT | BEGIN, UPDATE, COMMIT |
 * | a lost reply                  | COMMIT          | COMMIT                | COMMIT                |
 */
import type { Hooks } from '../../kit/sink/hooks.ts';
import type { Step } from '../pause-points/pause-points.ts';
import type { Interruption } from './table.ts';

/** The `only` round stands by itself. The other two rounds complete each other. */
export type Round = 'only' | 'across replicas' | 'at one replica';

type StepInCall = Pick<Step, 'isWrite' | 'continuesWrite' | 'inTransaction'>;

function fitsRow({ isWrite, continuesWrite, inTransaction }: StepInCall, { before }: Interruption): boolean {
  if (before === undefined) return true;
  if (before === 'each step that leaves no transaction open') return inTransaction === undefined;
  return isWrite && !(before === 'each lasting write' && continuesWrite);
}

/**
 * Another process cannot tell whether a call is held before `BEGIN` or before the next statement. And a fault leaves the same books anywhere
 * inside a transaction. The round at one replica still runs the error handler of each statement.
 */
function differsForOtherReplica({ inTransaction }: StepInCall, { kind }: Interruption): boolean {
  if (kind === 'kill') return true;
  return kind === 'concurrent call' ? inTransaction !== 'begins it' : inTransaction === undefined;
}

export function isTriedBefore(step: StepInCall, row: Interruption, round: Round): boolean {
  return fitsRow(step, row) && (round !== 'across replicas' || differsForOtherReplica(step, row));
}

/** A kill leaves nothing in memory. */
export function isTriedIn(round: Round, { kind, meetsOnlyInStore }: Interruption, paused: keyof Hooks): boolean {
  return round !== 'at one replica' || (kind !== 'kill' && meetsOnlyInStore?.(paused) !== true);
}
