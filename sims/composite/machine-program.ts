/**
 * A machine program caches the transitions of one state machine, with their outputs translated into operations. A step of the simulator is
 * then one lookup in an array.
 */
import type { MachineTable } from '../../model/machine/table.ts';

/**
 * An operation is an output of a machine, whose argument is a number. That is the receiver's event for `send` and `tell`, the access to the
 * log for `call` and `later`, the log's reply for `answer`, the observation's id for `observe`, an index into `CompiledDraft.addressed` for
 * `send to`, and otherwise the timer. With `tell`, a head gives an order to its legs. With `later`, a faulty log postpones a write. A timer
 * that is started by `resume` keeps its earlier deadline.
 */
export interface MachineOperation {
  readonly type: 'send' | 'send to' | 'tell' | 'call' | 'later' | 'answer' | 'observe' | 'start' | 'resume' | 'disarm';
  readonly argument: number;
}

/** A reaction has the machine's next state, and the operations that the engine must carry out. */
export interface CompiledReaction {
  readonly next: number;
  readonly operations: readonly MachineOperation[];
}

export class MachineProgram {
  /** If this is set, it is called with the row of every step, so that a caller can measure which transitions are covered. */
  onStep: ((row: number) => void) | undefined;
  /** The index of a reaction is its row. Only the rows that runs have reached are filled. */
  private readonly reactions: (CompiledReaction | undefined)[] = [];
  private readonly table: MachineTable;
  private readonly operationsOf: (row: number) => readonly MachineOperation[];

  constructor(table: MachineTable, operationsOf: (row: number) => readonly MachineOperation[]) {
    this.table = table;
    this.operationsOf = operationsOf;
  }

  step(state: number, event: number): CompiledReaction {
    const row = this.table.rowNumber(state, event);
    this.onStep?.(row);
    return this.reactions[row] ?? this.compile(state, event);
  }

  private compile(state: number, event: number): CompiledReaction {
    /** The table computes the transition, notes that a run has taken it, and returns its row. */
    const row = this.table.receive(state, event);
    const reaction = { operations: this.operationsOf(row), next: this.table.next[row] as number };
    /** The gap is filled, because an array with large gaps would become a hash table. */
    while (this.reactions.length < row) this.reactions.push(undefined);
    this.reactions[row] = reaction;
    return reaction;
  }
}
