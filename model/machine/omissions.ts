/**
 * Lists the handlers, branches and outputs of a chart, and leaves one of them out. `finality mutate --omit` tries each such omission, to show
 * that some check notices it. Below, a *piece* is one such handler, branch or output.
 *
 * A piece is named by its place. `COLLECTING.TIMER.deadline` is the handler of an event, and `HOLD.entry/alert` is an
 * output. If a handler has several branches, the guard names the branch: `PREPARING.READ.EMPTY:otherwise`. A state is
 * named by the shortest end of its path that is unique in the chart; the whole path is accepted too.
 */

import type { AnyStateMachine } from 'xstate';
import { type Parsed, parsed, refused } from '../input.ts';
import { type BranchConfig, branchOf, type ConfigPath, containerAt, withEditedConfig } from './config-paths.ts';
import { type ChartStateConfig, listOf, statesWithPathsIn } from './redraw.ts';

export interface Omission {
  readonly name: string;
  /** The name with the whole path of the state. */
  readonly path: string;
  /** The keys that lead to the piece in the chart's config, such as `['states', 'HOLD', 'entry', 0]`. */
  readonly at: ConfigPath;
  /** How many neighbouring items are left out. It is 2 for a message with the observation that reports it. */
  readonly count: number;
}

interface Action {
  readonly type: string;
  readonly params?: Readonly<Record<string, unknown>>;
}
type Node = ChartStateConfig & { readonly after?: Readonly<Record<string, unknown>>; readonly invoke?: unknown };

const actionOf = (value: unknown): Action => (typeof value === 'string' ? { type: value } : (value as Action));
/** All values inside a value, as strings. */
const valuesIn = (value: unknown): readonly string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(valuesIn) : [String(value)];
/** A name is typed on a command line, so spaces and other special characters become `_`. */
const commandLineName = (text: string): string => text.replace(/[^\w.-]+/g, '_').replace(/^_|_$/g, '');

/**
 * `isOwn` says that a user has written the machine for `defineSystem`. Its actions are then any XState actions, and not
 * our outputs, and its guards can be left out too.
 */
type Charted = Pick<AnyStateMachine, 'config'> & { readonly isOwn?: true };

interface HandlerOfState {
  readonly event: string;
  readonly branches: unknown;
  /** The keys that lead from the state to the branches. */
  readonly keys: ConfigPath;
}

/** The handlers of one state, in all the forms that XState has for them. */
function handlersOfState(node: Node): readonly HandlerOfState[] {
  return [
    ...Object.entries(node.on ?? {}).map(([event, branches]) => ({ event, branches, keys: ['on', event] })),
    ...(node.always === undefined ? [] : [{ event: 'always', branches: node.always, keys: ['always'] }]),
    ...Object.entries(node.after ?? {}).map(([ms, branches]) => ({
      event: `after.${ms}`,
      branches,
      keys: ['after', ms],
    })),
    ...(node.onDone === undefined ? [] : [{ event: 'done', branches: node.onDone, keys: ['onDone'] }]),
    ...listOf(node.invoke).flatMap((actor, index) =>
      ['onDone', 'onError'].flatMap((event) => {
        const branches: unknown = Object(actor)[event];
        return branches === undefined ? [] : { event, branches, keys: ['invoke', index, event] };
      }),
    ),
  ];
}

/** Every piece of a chart, in the order of the chart. */
export function omissionsOf({ config, isOwn }: Charted): readonly Omission[] {
  const actionPiecesOf = isOwn ? piecesOfUserActions : piecesOfOutputs;
  const nodes: readonly (readonly [Node, readonly string[]])[] = [...statesWithPathsIn(config as ChartStateConfig)];
  const paths = nodes.map(([, path]) => path);
  return nodes.flatMap(([node, path]) => {
    const keysOfState = path.flatMap((name) => ['states', name]);
    const shortPath = shortestUniqueSuffix(path, paths);
    /** `name` and `keys` are relative to the state. */
    const piece = (name: string, keys: ConfigPath, count = 1): Omission => ({
      name: [...shortPath, name].join('.'),
      path: [...path, name].join('.'),
      at: [...keysOfState, ...keys],
      count,
    });
    const ofActions = (actions: unknown, owner: string, keys: ConfigPath): readonly Omission[] =>
      actionPiecesOf(actions).map(({ name, index, count }) => piece(`${owner}/${name}`, [...keys, index], count));
    const ofHandler = ({ event, branches, keys }: HandlerOfState): readonly Omission[] => {
      const all = listOf(branches).map(branchOf);
      const hasSeveral = all.length > 1;
      const names = hasSeveral ? numberedIfRepeated(all.map((each) => `${event}:${labelOf(each)}`)) : [event];
      const ofBranches = all.flatMap((branch, index) => {
        const name = names[index] as string;
        return [
          ...(hasSeveral ? [piece(name, [...keys, index])] : []),
          ...(isOwn && branch.guard ? [piece(`${name}/guard`, [...keys, index, 'guard'])] : []),
          ...ofActions(branch.actions, name, [...keys, index, 'actions']),
        ];
      });
      return [piece(event, keys), ...ofBranches];
    };
    return [
      ...ofActions(node.entry, 'entry', ['entry']),
      ...ofActions(node.exit, 'exit', ['exit']),
      ...handlersOfState(node).flatMap(ofHandler),
    ];
  });
}

/** The shortest end of a path that is not the end of another path. */
function shortestUniqueSuffix(path: readonly string[], all: readonly (readonly string[])[]): readonly string[] {
  for (let length = 1; length < path.length; length++) {
    const end = path.slice(-length);
    const alike = all.filter((other) => other.slice(-length).join('.') === end.join('.'));
    if (alike.length === 1) return end;
  }
  return path;
}

const labelOf = ({ guard }: BranchConfig): string => {
  if (guard === undefined) return 'otherwise';
  if (typeof guard === 'function') return 'if';
  const { type, params } = actionOf(guard);
  return commandLineName([type, ...valuesIn(params ?? {})].join(' '));
};

/** Adds a number to the second and later uses of a name. */
function numberedIfRepeated(names: readonly string[]): readonly string[] {
  return names.map((name, index) => {
    const before = names.slice(0, index).filter((each) => each === name).length;
    return before === 0 ? name : `${name}-${before + 1}`;
  });
}

/** The pieces of one list of actions. Each consists of `count` actions, from `index` on. */
type ActionPieces = readonly { readonly name: string; readonly index: number; readonly count: number }[];

/** An action is called by its name in `setup()`, by the message that it sends, or by its kind. */
function piecesOfUserActions(actions: unknown): ActionPieces {
  const names = listOf(actions).map((action) => {
    const { type = 'action', sends } = actionOf(action) as Partial<Action> & { sends?: { message: string } };
    return commandLineName(sends?.message ?? type.replace(/^xstate\./, ''));
  });
  return numberedIfRepeated(names).map((name, index) => ({ name, index, count: 1 }));
}

/** An observation directly before a message reports that message, so the two can only be left out together. */
function piecesOfOutputs(actions: unknown): ActionPieces {
  const all = listOf(actions).map(actionOf);
  const pieces = all.flatMap((action, index) => {
    if (action.type === 'observe' && all[index + 1]?.type === 'send') return [];
    const isReported = action.type === 'send' && all[index - 1]?.type === 'observe';
    return [{ name: outputName(action), index: isReported ? index - 1 : index, count: isReported ? 2 : 1 }];
  });
  const names = numberedIfRepeated(pieces.map(({ name }) => name));
  return pieces.map((each, index) => ({ ...each, name: names[index] as string }));
}

function outputName({ type, params = {} }: Action): string {
  const inner = Object.values(params)[0] as Readonly<Record<string, unknown>> | string | undefined;
  switch (type) {
    case 'send':
    case 'observe':
      return commandLineName(String((inner as Readonly<Record<string, unknown>>).type));
    case 'call': {
      // The name is `read`, `cas_COMMIT` or `cas_ABORT`. Further fields of the access are no part of it.
      const operationAndValue = valuesIn(inner).slice(0, 2);
      return commandLineName(operationAndValue.join(' '));
    }
    case 'tell':
    case 'answer':
    case 'later':
      return commandLineName(String(inner));
    case 'arm':
      return commandLineName(`${params.mode} ${params.timer}`);
    default:
      return commandLineName([type, ...valuesIn(params)].join(' '));
  }
}

/** Begins the part of a draft's name that says what is left out. */
export const OMIT_PREFIX = 'omit=';

/** A piece that is left out of a chart. Its name begins with that of the chart: `child.HOLD.entry/alert`. */
export interface OmissionInChart<Chart extends string> {
  readonly name: string;
  readonly chart: Chart;
  readonly omission: Omission;
}

/** Reads the name of an omission, with the short or the whole path of the state. */
export function parseOmissionName<Chart extends string>(
  charts: readonly Chart[],
  machineOf: (chart: Chart) => Pick<AnyStateMachine, 'config'>,
  name: string,
): Parsed<OmissionInChart<Chart>> {
  const [kind = '', ...rest] = name.split('.');
  const chart = charts.find((each) => each === kind);
  if (chart === undefined)
    return refused(`${OMIT_PREFIX}${name}`, `"${kind}" is no chart`, `use one of ${charts.join(', ')}`);
  const all = omissionsOf(machineOf(chart));
  const piece = rest.join('.');
  const omission = all.find((each) => each.name === piece) ?? all.find((each) => each.path === piece);
  if (omission !== undefined) return parsed({ name: `${chart}.${omission.name}`, chart, omission });
  /** Suggest the omissions in a state of the same name. */
  const near = all.filter(({ path }) => rest.length > 1 && path.split('.').includes(rest[0] ?? ''));
  const names = near.map((each) => `${chart}.${each.name}`).slice(0, 12);
  const remedy =
    names.length > 0 ? `use one of ${names.join(', ')}` : '`finality mutate --omit` names what can be left out';
  return refused(`${OMIT_PREFIX}${name}`, `the chart of the ${chart} has nothing of that name`, remedy);
}

/** The machine without the omitted piece. Its guards and actions keep their implementations. */
export function machineWithOmission(machine: AnyStateMachine, { at, count }: Omission): AnyStateMachine {
  return withEditedConfig(machine, (config) => {
    const lastKey = at.at(-1) as string | number;
    const container = containerAt(config, at);
    if (Array.isArray(container)) container.splice(lastKey as number, count);
    else delete container[lastKey];
  });
}
