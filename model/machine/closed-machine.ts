/**
 * A machine whose rows are all computed. It is plain data: it can be sent to another process or thread, and needs none
 * of the code that it was made from. Engines receive the machines of a draft file in this form.
 */

import type { Output } from '../outputs.ts';
import type { EventObject, RoleMachine } from './setup.ts';

export interface ClosedMachine {
  readonly role: string;
  readonly alphabet: readonly EventObject[];
  /** In the order of their numbers; the first is the initial state. */
  readonly states: readonly { readonly key: string; readonly tags: readonly string[] }[];
  /** The chart that it was made from, as `createMachine` takes it. Only the machines of draft files have it. */
  readonly definition?: object;
  /** If the table holds further charts: their definitions, by name. */
  readonly others?: Readonly<Record<string, object | undefined>>;
  /** Rows whose event is not ignored: row number (state * events + event), next state, outputs. */
  readonly rows: readonly (readonly [row: number, next: number, outputs: readonly Output[]])[];
}

/** A table is made from a chart, whose rows are computed on demand, or from computed rows. */
export type RoleSource = RoleMachine | ClosedMachine;

export const isClosed = (source: RoleSource): source is ClosedMachine => 'rows' in source;
