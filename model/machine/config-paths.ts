/**
 * Edits the config of an XState machine at a path, such as `['states', 'HOLD', 'on', 'CRASH', 0, 'actions', 1]`, which
 * leads to the second action of the first branch for the event CRASH in the state HOLD.
 *
 * XState lets a config abbreviate: one action or branch may stand without a list, and a target may stand for a whole
 * branch. A path always counts as if nothing were abbreviated.
 */
import { type AnyStateMachine, createMachine } from 'xstate';
import { isObjectPrototype } from '../json/plain-object.ts';
import { listOf } from './redraw.ts';

export type ConfigPath = readonly (string | number)[];

export interface BranchConfig {
  readonly guard?: unknown;
  readonly target?: unknown;
  readonly actions?: unknown;
}

/** A branch as an object, also if the config has only its target. */
export const branchOf = (value: unknown): BranchConfig =>
  typeof value === 'object' && value !== null ? value : { target: value };

/** A deep copy of arrays and plain objects. Functions and instances of classes are shared with the original. */
function copied(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copied);
  if (typeof value !== 'object' || value === null || !isObjectPrototype(Object.getPrototypeOf(value))) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copied(each)]));
}

/** A new machine, made from a copy of the config that `edit` has changed. It has the same guards and actions. */
export function withEditedConfig(
  machine: AnyStateMachine,
  edit: (config: Record<string, unknown>) => void,
): AnyStateMachine {
  const config = copied(machine.config) as Record<string, unknown>;
  edit(config);
  return createMachine(config as never).provide(machine.implementations as never) as AnyStateMachine;
}

/**
 * A path begins with pairs of `'states'` and a state's name. This is the index of the first key after those pairs, such
 * as `on` or `entry`. The names are passed over, since a state may itself be called `on`.
 */
const indexOfStateField = (path: ConfigPath): number =>
  path.findIndex((key, index) => index % 2 === 0 && key !== 'states');

/** How many keys lead from a field of a state to a list of branches. */
function keysToBranches(field: string | number | undefined): number {
  // The name of an event, or a delay.
  if (field === 'on' || field === 'after') return 1;
  // The index of an actor, and `onDone` or `onError`.
  if (field === 'invoke') return 2;
  // `always` and `onDone` are such lists themselves.
  return 0;
}

type Container = Record<string | number, unknown> | unknown[];

/** The object or list that has the last key of `path`. The abbreviations on the way are written out in `config`. */
export function containerAt(config: Record<string, unknown>, path: ConfigPath): Container {
  const fieldIndex = indexOfStateField(path);
  const branchesIndex = fieldIndex + keysToBranches(path[fieldIndex]);
  let container: Container = config;
  for (const [index, key] of path.entries()) {
    const isEntryOrExit = index === fieldIndex && (key === 'entry' || key === 'exit');
    const isActions = isEntryOrExit || (index > branchesIndex && key === 'actions');
    const isBranches = index === branchesIndex && !isActions;
    const isActors = index === fieldIndex && key === 'invoke';
    const record = container as Record<string | number, unknown>;
    if (isBranches) record[key] = listOf(record[key]).map((each) => ({ ...branchOf(each) }));
    if (isActions || isActors) record[key] = [...listOf(record[key])];
    if (index === path.length - 1) return container;
    container = record[key] as Container;
  }
  return container;
}
