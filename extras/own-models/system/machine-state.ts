/** The state of a party whose behaviour is an XState machine: the machine's snapshot, and what runs beside it. */
import type { AnyMachineSnapshot } from 'xstate';
import { dataText } from '../../../model/system/data.ts';
import type { PartyOutput, StateView } from '../../../model/system/model.ts';

export type Timer = Extract<PartyOutput, { type: 'arm' }>;

export interface Running {
  /** The timers that its active states have started with `after`. */
  readonly timers: readonly Timer[];
  /** The actors whose promises have not ended. */
  readonly invoked: readonly string[];
  /** Its entry actions are still to come, so that a crash can fall between them. */
  readonly isUnstarted: boolean;
}

export const IDLE: Running = { timers: [], invoked: [], isUnstarted: false };
export const UNSTARTED: Running = { ...IDLE, isUnstarted: true };

export type Context = StateView['context'];

export interface State extends Running {
  readonly snapshot: AnyMachineSnapshot;
  /** Its context without the guard against unknown fields. */
  readonly fields: object;
  /** The key, and its parts before and after the context. */
  readonly key: string;
  readonly value: string;
  readonly more: string;
  /** In how many other orders its context is tried. */
  readonly orders: number;
  reordered: readonly Context[] | undefined;
  /** Its context as the machine has made it on one way to this state, if that has objects. */
  originals: object | undefined;
  /** That way had the originals all along, and not the copies of the state before. */
  hasTrueOriginals: boolean;
}

/** The same state with an equal context that is made of other objects, if one is given. */
export const withContext = (state: State, context: Context | undefined): State =>
  context === undefined ? state : { ...state, fields: context, snapshot: { ...state.snapshot, context } };

/** The part of a key that follows the context. */
export function moreOf(
  { historyValue, status }: AnyMachineSnapshot,
  { timers, invoked, isUnstarted }: Running,
): string {
  const history = Object.entries(historyValue as Record<string, readonly { readonly id: string }[]>);
  const marks = [...invoked, ...(isUnstarted ? ['unstarted'] : []), ...(status === 'error' ? ['failed'] : [])];
  if (history.length + timers.length + marks.length === 0) return '';
  return dataText([
    new Map(history.map(([id, nodes]) => [id, nodes.map((node) => node.id)])),
    new Set([...timers.map(({ stacks: _, ...timer }) => timer), ...marks]),
  ]);
}
