/**
 * A `CompleteTable` is the transition table of a machine with all its rows computed. It is plain data, so it can be sent to
 * another process or thread, and needs none of the code that it was made from. The engines receive the machines of a
 * draft file in this form.
 */

import type { Output } from '../outputs.ts';
import type { EventObject, RoleMachine } from './setup.ts';

export interface CompleteTable {
  readonly role: string;
  /** Every event that the machine may get. The number of an event is its index here. */
  readonly alphabet: readonly EventObject[];
  /**
   * The number of a state is its index here, and state 0 is the initial one. A key is the JSON of XState's state value,
   * context and status, such as `[{"PREPARED":"waiting"},{"expired":false},"active"]`.
   */
  readonly states: readonly { readonly key: string; readonly tags: readonly string[] }[];
  /** The chart that the table was made from, as `createMachine` takes it. Only the machines of draft files have it. */
  readonly definition?: object;
  /**
   * A draft file may give the first or the last child a chart of its own. The states of that chart are then appended to
   * the table of the other children, and this has its definition, under `firstChild` or `lastChild`.
   */
  readonly others?: Readonly<Record<string, object | undefined>>;
  /**
   * One entry for each state and each event that the state does not ignore. `row` is the number of that pair, which is
   * `state * alphabet.length + event`. `next` is the number of the next state.
   */
  readonly rows: readonly (readonly [row: number, next: number, outputs: readonly Output[]])[];
}

type WithAlphabet = Pick<CompleteTable, 'alphabet'>;

/** The number of the state in which a row begins. */
export const stateOfRow = ({ alphabet }: WithAlphabet, row: number): number => Math.floor(row / alphabet.length);

/** The number of the event that a row handles. */
export const eventOfRow = ({ alphabet }: WithAlphabet, row: number): number => row % alphabet.length;

/** What a `MachineTable` is made from: a chart, whose rows are computed on demand, or a complete table. */
export type ChartOrTable = RoleMachine | CompleteTable;

export const isCompleteTable = (source: ChartOrTable): source is CompleteTable => 'rows' in source;
