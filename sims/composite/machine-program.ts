/**
 * A machine's table as one array of integers, for the hot loop: a step costs two reads. This file imports only types, so
 * that the bundler can put its constants in place.
 */
import type { MachineTable } from '../../model/machine/table.ts';

/** Operations of a row, as triples [operation, a, b]. */
export const SEND_CHILD = 0;
export const SEND_LEG = 1;
export const CALL = 2;
export const ARM = 3;
export const DISARM = 4;
export const TELL = 5;
export const ANSWER = 6;
export const OBSERVE = 7;
export const LATER = 8;

/** A compiled row is the next state, the place at which its operations end, and the operations. */
export const END = 1;
export const OPERATIONS = 2;

export class MachineProgram {
  /** Replaced when it grows; the old array stays valid for its rows. */
  code = new Int32Array(2048);
  /** Is given the row of every step. */
  onStep: ((row: number) => void) | undefined;
  private used = 1;
  /** Per row: its place in `code`, or 0 if no run has come to it. */
  private starts: Int32Array;
  private readonly events: number;
  private readonly table: MachineTable;
  private readonly operationsOf: (row: number) => Int32Array;

  constructor(table: MachineTable, operationsOf: (row: number) => Int32Array) {
    this.table = table;
    this.operationsOf = operationsOf;
    this.events = table.events.length;
    this.starts = new Int32Array(128 * this.events);
  }

  /** The place in `code` of a state's reaction to an event. */
  step(state: number, event: number): number {
    const row = state * this.events + event;
    this.onStep?.(row);
    const start = row < this.starts.length ? (this.starts[row] as number) : 0;
    return start === 0 ? this.compile(state, event) : start;
  }

  private compile(state: number, event: number): number {
    const row = this.table.heard(state, event);
    const operations = this.operationsOf(row);
    const start = this.used;
    this.used += OPERATIONS + operations.length;
    this.code = withRoom(this.code, this.used);
    this.code.set([this.table.next[row] as number, this.used, ...operations], start);
    this.starts = withRoom(this.starts, row + 1);
    this.starts[row] = start;
    return start;
  }
}

function withRoom<Buffer extends ArrayBufferLike>(array: Int32Array<Buffer>, length: number) {
  if (length <= array.length) return array;
  const longer = new Int32Array(length * 2);
  longer.set(array);
  return longer;
}
