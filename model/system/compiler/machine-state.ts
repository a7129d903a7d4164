/**
 * The state of a party whose behaviour is an XState machine: the machine's snapshot, and the timers and promises that run beside it.
 * `machine-behaviour.ts` interns these states by their `key`.
 */
import type { AnyMachineSnapshot } from 'xstate';
import { dataText } from '../../../model/system/data.ts';
import type { PartyOutput, StateView } from '../../../model/system/model.ts';

export type TimerStart = Extract<PartyOutput, { type: 'arm' }>;

export interface Running {
  /** The timers that the active states have started with `after`. */
  readonly timers: readonly TimerStart[];
  /** The actors whose promises have not ended. */
  readonly invoked: readonly string[];
  /** True while the initial entry actions are still to come, so that a crash can fall between them. */
  readonly isUnstarted: boolean;
}

export const NOTHING_RUNNING: Running = { timers: [], invoked: [], isUnstarted: false };
export const UNSTARTED: Running = { ...NOTHING_RUNNING, isUnstarted: true };

export type Context = StateView['context'];

export interface MachineState extends Running {
  readonly snapshot: AnyMachineSnapshot;
  /** The context without the proxy that refuses unknown fields. */
  readonly fields: object;
  /** The key is equal only for equal states. It is `value`, the text of the context, and `more`. */
  readonly key: string;
  readonly value: string;
  readonly more: string;
  /** In how many other orders of Sets and keys the context is tried. `reordered` caches those contexts. */
  readonly orders: number;
  reordered: readonly Context[] | undefined;
  /** The context as the machine has made it on one path to this state, if it has objects. The snapshot has copies. */
  originals: object | undefined;
  /** True if that path had the originals all along, and not the copies of the previous state. */
  hasTrueOriginals: boolean;
}

/** Returns the same state with an equal context that is made of other objects, if one is given. */
export const withContext = (state: MachineState, context: Context | undefined): MachineState =>
  context === undefined ? state : { ...state, fields: context, snapshot: { ...state.snapshot, context } };

/** Returns the part of a key that follows the context: history states, timers, promises and status. */
export function keySuffixOf(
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
