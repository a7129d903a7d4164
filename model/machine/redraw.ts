/**
 * Lets a draft file edit a copy of a built-in chart, as in `redraw(({ PREPARED }) => { PREPARED.on.STOP = 'RELEASED';
 * })`. The copy is made easy to edit: every state has `tags`, `entry`, `exit`, `on` and `states`, even if they are
 * empty, and the types know the states by name.
 *
 * This file also has the types of a chart's config, and the helpers with which the rest of the folder walks through
 * one.
 */

import {
  type ActionFunction,
  type AnyEventObject,
  type AnyStateMachine,
  createMachine,
  type MachineContext,
  type ParameterizedObject,
} from 'xstate';
import { isObject } from '../input.ts';
import { nearestNameAdvice } from '../nearest-name.ts';
import { MachineRefused } from './machine-refused.ts';
import type { RoleMachine } from './setup.ts';
import { refusingSurplusArguments } from './surplus.ts';

type Inline = ActionFunction<
  MachineContext,
  AnyEventObject,
  AnyEventObject,
  undefined,
  never,
  never,
  never,
  never,
  never
>;

/**
 * An action is a name from the machine's `setup`, one of `outputs`, or XState's `assign`, `raise` or `enqueueActions`.
 */
export type ChartAction = string | ParameterizedObject | Inline;
export type ChartGuard =
  | string
  | ParameterizedObject
  | ((given: { readonly context: MachineContext; readonly event: AnyEventObject }) => boolean);

export interface Branch {
  guard?: ChartGuard;
  target?: string;
  actions?: ChartAction | readonly ChartAction[];
  reenter?: boolean;
}

/** A target, a branch, or branches of which the first whose guard holds is taken. A list may hold lists, such as the branches that were there before. */
export type Handler = string | Branch | undefined | readonly Handler[];

/** A state that an author adds. */
export interface ChartStateConfig {
  type?: 'parallel' | 'final';
  initial?: string;
  tags?: string[];
  entry?: ChartAction[];
  exit?: ChartAction[];
  on?: Record<string, Handler>;
  always?: Handler;
  onDone?: Handler;
  states?: Record<string, ChartStateConfig>;
}

/** The names of a chart's states, each with those of the states inside it. */
export interface StateNames {
  readonly [name: string]: StateNames;
}

/** A state that the chart already has, as an edit gets it. `Inside` has the names of its inner states. */
export interface DrawnState<Inside extends StateNames = Record<never, never>> extends ChartStateConfig {
  tags: string[];
  entry: ChartAction[];
  exit: ChartAction[];
  on: Record<string, Handler>;
  states: DrawnStates<Inside>;
}

export type DrawnStates<Names extends StateNames> = { [Name in keyof Names]: DrawnState<Names[Name]> } & Record<
  string,
  ChartStateConfig
>;

/** An author's edit, which changes its arguments in place. `chart` is the root, whose `on` applies in every state. */
export type Redrawing<Names extends StateNames> = (
  states: DrawnStates<Names>,
  chart: DrawnState<Names> & { context: MachineContext },
) => void;

/** A role's machine as the rules give it. `redraw` returns it with an edited copy of its chart. */
export interface EditableMachine<Names extends StateNames = StateNames> extends RoleMachine {
  readonly redraw: (change: Redrawing<Names>) => AnyStateMachine;
}

export const listOf = <T>(value: T | readonly T[] | undefined): T[] =>
  value === undefined ? [] : Array.isArray(value) ? [...value] : [value as T];

/** A copy in which no two places share an object, so that an edit changes one place only. Functions are kept. */
export function copyOf<T>(value: T): T {
  if (Array.isArray(value)) return value.map(copyOf) as T;
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, item]) => [name, copyOf(item)])) as T;
}

/** The most states that a machine may have after a draft file has edited it. */
export const MAX_STATES_OF_EDITED_MACHINE = 1024;
export const NESTED_TOO_DEEPLY_TEXT = `its states are nested too deeply: a machine may have at most ${MAX_STATES_OF_EDITED_MACHINE} states`;

/** Every state of a chart with its path, the root first. */
export function* statesWithPathsIn(
  state: ChartStateConfig,
  path: readonly string[] = [],
): Generator<readonly [ChartStateConfig, readonly string[]]> {
  if (path.length > MAX_STATES_OF_EDITED_MACHINE) throw new MachineRefused(NESTED_TOO_DEEPLY_TEXT);
  yield [state, path];
  for (const [name, inner] of Object.entries(state.states ?? {}))
    if (isObject(inner)) yield* statesWithPathsIn(inner, [...path, name]);
}

/**
 * Returns every field of a state that can hold a transition, as it is written: `on`, `always`, `onDone` and `initial`.
 */
export const handlersIn = ({ on = {}, always, onDone, initial }: ChartStateConfig): readonly Handler[] => [
  ...Object.values(on),
  always,
  onDone,
  initial,
];

/** The branches of a handler as one list of objects. */
export const branchesIn = (handler: Handler): Branch[] =>
  Array.isArray(handler)
    ? handler.flatMap(branchesIn)
    : listOf((handler ?? []) as string | Branch | readonly never[]).map((each) =>
        typeof each === 'string' ? { target: each } : each,
      );

/**
 * Returns the branches of a state's handler, each with a list of actions, for the author to edit in place. It throws if
 * the state has no such handler, or if it gets a third argument.
 */
export const branchesOf = refusingSurplusArguments('branchesOf', editedBranches);

function editedBranches(state: ChartStateConfig, event: string): (Branch & { actions: ChartAction[] })[] {
  const { on = {} } = state;
  if (on[event] === undefined)
    throw new MachineRefused(`the state has no handler for "${event}": ${nearestNameAdvice(event, Object.keys(on))}`);
  const branches = branchesIn(on[event]).map((each) => ({ ...each, actions: listOf(each.actions) }));
  on[event] = branches;
  return branches;
}

/**
 * Returns a new machine, whose chart is a copy that `change` has edited. It has the same guards and actions.
 * `watched-edits.ts` passes another `copy`, which records what the edit reads.
 */
export function redraw<Names extends StateNames = StateNames>(
  machine: AnyStateMachine,
  change: Redrawing<Names>,
  copy = copyOf,
): AnyStateMachine {
  const chart = copy(machine.config) as Parameters<Redrawing<Names>>[1];
  chart.context ??= {};
  for (const [state] of [...statesWithPathsIn(chart)]) {
    const { tags, entry, exit, on = {}, states = {} } = state;
    Object.assign(state, { tags: listOf(tags), entry: listOf(entry), exit: listOf(exit), on, states });
  }
  change(chart.states, chart);
  for (const [state] of statesWithPathsIn(chart)) {
    for (const [event, handler] of Object.entries(state.on ?? {}))
      if (Array.isArray(handler) && state.on !== undefined) state.on[event] = branchesIn(handler);
    if (Array.isArray(state.always)) state.always = branchesIn(state.always);
  }
  return createMachine(chart as never).provide(machine.implementations as never);
}
