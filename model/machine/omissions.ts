/**
 * What can be left out of a statechart, one piece at a time: a transition, or an output on entry, on exit or on a
 * transition. The pieces are read from the chart itself, so new transitions are covered automatically.
 *
 * An omission is named by its place: `HOLD.entry/alert` is an output, `COLLECTING.TIMER.deadline` a transition. If an
 * event has several branches, the guard names the branch: `PREPARING.READ.EMPTY:otherwise`. A state is named by the
 * shortest end of its path that is unique in the chart; the whole path is accepted too.
 */

import { type AnyStateMachine, createMachine } from 'xstate';
import { type Parsed, parsed, refused } from '../input.ts';
import { isObjectPrototype } from '../json/plain-object.ts';
import { listOf, type NewState, statesIn } from './redraw.ts';
import { observe, type RoleMachine } from './setup.ts';

export interface Omission {
  readonly name: string;
  /** The name with the whole path of the state. */
  readonly path: string;
  /** Keys and indexes in the chart's config that lead to the piece. */
  readonly at: readonly (string | number)[];
  /** How many neighbouring outputs are left out: a message and its observation go together. */
  readonly count: number;
}

interface Action {
  readonly type: string;
  readonly params?: Readonly<Record<string, unknown>>;
}
interface Transition {
  readonly guard?: unknown;
  readonly target?: unknown;
  readonly actions?: unknown;
}
type Node = NewState & { readonly after?: Readonly<Record<string, unknown>>; readonly invoke?: unknown };

const actionOf = (value: unknown): Action => (typeof value === 'string' ? { type: value } : (value as Action));
const transitionOf = (value: unknown): Transition =>
  typeof value === 'object' && value !== null ? value : { target: value };
const wordsIn = (value: unknown): readonly string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(wordsIn) : [String(value)];
/** Names become part of draft names, so characters that the shell or the grammar of drafts uses are replaced. */
const plain = (text: string): string => text.replace(/[^\w.-]+/g, '_').replace(/^_|_$/g, '');

/** `isOwn`: the machine is of a system of one's own, so its actions are any, and its guards are pieces too. */
type Charted = Pick<AnyStateMachine, 'config'> & { readonly isOwn?: true };

/** Every omission of a chart, in the order of the chart. */
export function omissionsOf({ config, isOwn }: Charted): readonly Omission[] {
  const unitsOf = isOwn ? ownActionsOf : outputsOf;
  const nodes: readonly (readonly [Node, readonly string[]])[] = [...statesIn(config as NewState)];
  const paths = nodes.map(([, path]) => path);
  return nodes.flatMap(([node, path]) => {
    const at = path.flatMap((name) => ['states', name]);
    const short = shortest(path, paths);
    const named = (rest: string, below: readonly (string | number)[], count = 1): Omission => ({
      name: [...short, rest].join('.'),
      path: [...path, rest].join('.'),
      at: [...at, ...below],
      count,
    });
    const events = [
      ...Object.entries(node.on ?? {}).map(([event, branches]) => ({ event, branches, at: ['on', event] })),
      ...(node.always === undefined ? [] : [{ event: 'always', branches: node.always, at: ['always'] }]),
      ...Object.entries(node.after ?? {}).map(([ms, branches]) => ({
        event: `after.${ms}`,
        branches,
        at: ['after', ms],
      })),
      ...(node.onDone === undefined ? [] : [{ event: 'done', branches: node.onDone, at: ['onDone'] }]),
      ...listOf(node.invoke).flatMap((actor, index) =>
        ['onDone', 'onError'].flatMap((event) => {
          const branches: unknown = Object(actor)[event];
          return branches === undefined ? [] : { event, branches, at: ['invoke', index, event] };
        }),
      ),
    ];
    return [
      ...unitsOf(node.entry).map(({ name, index, count }) => named(`entry/${name}`, ['entry', index], count)),
      ...unitsOf(node.exit).map(({ name, index, count }) => named(`exit/${name}`, ['exit', index], count)),
      ...events.flatMap(({ event, branches, at: place }) => {
        const all = listOf(branches).map(transitionOf);
        const labels = all.length < 2 ? all.map(() => '') : distinct(all.map((each) => `:${labelOf(each)}`));
        return [
          named(event, place),
          ...all.flatMap((branch, index) => [
            ...(all.length < 2 ? [] : [named(`${event}${labels[index]}`, [...place, index])]),
            ...(isOwn && branch.guard ? [named(`${event}${labels[index]}/guard`, [...place, index, 'guard'])] : []),
            ...unitsOf(branch.actions).map((unit) =>
              named(`${event}${labels[index]}/${unit.name}`, [...place, index, 'actions', unit.index], unit.count),
            ),
          ]),
        ];
      }),
    ];
  });
}

/** The shortest end of a path that is not the end of another path. */
function shortest(path: readonly string[], all: readonly (readonly string[])[]): readonly string[] {
  for (let length = 1; length < path.length; length++) {
    const end = path.slice(-length);
    const alike = all.filter((other) => other.slice(-length).join('.') === end.join('.'));
    if (alike.length === 1) return end;
  }
  return path;
}

const labelOf = ({ guard }: Transition): string => {
  if (guard === undefined) return 'otherwise';
  if (typeof guard === 'function') return 'if';
  const { type, params } = actionOf(guard);
  return plain([type, ...wordsIn(params ?? {})].join(' '));
};

/** Adds a number to the second and later uses of a name. */
function distinct(names: readonly string[]): readonly string[] {
  return names.map((name, index) => {
    const before = names.slice(0, index).filter((each) => each === name).length;
    return before === 0 ? name : `${name}-${before + 1}`;
  });
}

type Units = readonly { readonly name: string; readonly index: number; readonly count: number }[];

/** An action is called by its name in `setup()`, by the message that it sends, or by its kind. */
function ownActionsOf(actions: unknown): Units {
  const names = listOf(actions).map((action) => {
    const { type = 'action', sends } = actionOf(action) as Partial<Action> & { sends?: { message: string } };
    return plain(sends?.message ?? type.replace(/^xstate\./, ''));
  });
  return distinct(names).map((name, index) => ({ name, index, count: 1 }));
}

/** An observation directly before a message reports that message, so the two can only be left out together. */
function outputsOf(actions: unknown): Units {
  const all = listOf(actions).map(actionOf);
  const units = all.flatMap((action, index) => {
    if (action.type === 'observe' && all[index + 1]?.type === 'send') return [];
    const isTold = action.type === 'send' && all[index - 1]?.type === 'observe';
    return [{ name: outputName(action), index: isTold ? index - 1 : index, count: isTold ? 2 : 1 }];
  });
  const names = distinct(units.map(({ name }) => name));
  return units.map((unit, index) => ({ ...unit, name: names[index] as string }));
}

function outputName({ type, params = {} }: Action): string {
  const inner = Object.values(params)[0] as Readonly<Record<string, unknown>> | string | undefined;
  switch (type) {
    case 'send':
    case 'observe':
      return plain(String((inner as Readonly<Record<string, unknown>>).type));
    case 'call':
      return plain(wordsIn(inner).slice(0, 2).join(' '));
    case 'tell':
    case 'answer':
    case 'later':
      return plain(String(inner));
    case 'arm':
      return plain(`${params.mode} ${params.timer}`);
    default:
      return plain([type, ...wordsIn(params)].join(' '));
  }
}

/** Begins the part of a draft's name that says what is left out. */
export const OMIT = 'omit=';

/** A piece that is left out of a chart. Its name begins with that of the chart: `child.HOLD.entry/alert`. */
export interface LeftOut<Chart extends string> {
  readonly name: string;
  readonly chart: Chart;
  readonly omission: Omission;
}

/** Reads the name of an omission, with the short or the whole path of the state. */
export function readLeftOut<Chart extends string>(
  charts: readonly Chart[],
  machineOf: (chart: Chart) => Pick<AnyStateMachine, 'config'>,
  name: string,
): Parsed<LeftOut<Chart>> {
  const [kind = '', ...rest] = name.split('.');
  const chart = charts.find((each) => each === kind);
  if (chart === undefined) return refused(`${OMIT}${name}`, `"${kind}" is no chart`, `use one of ${charts.join(', ')}`);
  const all = omissionsOf(machineOf(chart));
  const piece = rest.join('.');
  const omission = all.find((each) => each.name === piece) ?? all.find((each) => each.path === piece);
  if (omission !== undefined) return parsed({ name: `${chart}.${omission.name}`, chart, omission });
  /** Suggest the omissions in a state of the same name. */
  const near = all.filter(({ path }) => rest.length > 1 && path.split('.').includes(rest[0] ?? ''));
  const names = near.map((each) => `${chart}.${each.name}`).slice(0, 12);
  const remedy =
    names.length > 0 ? `use one of ${names.join(', ')}` : '`finality mutate --omit` names what can be left out';
  return refused(`${OMIT}${name}`, `the chart of the ${chart} has nothing of that name`, remedy);
}

/** The chart without the omitted piece. Guards and actions keep their implementations. */
export function without(machine: AnyStateMachine, { at, count }: Omission): AnyStateMachine {
  return changed(machine, (config) => {
    const last = at.at(-1) as string | number;
    const holder = normalized(config, at);
    if (Array.isArray(holder)) holder.splice(last as number, count);
    else delete holder[last];
  });
}

/** Prefix of the observations that a marked chart makes. */
const MARK = 'omission ';

/**
 * The role with a mark at every piece that could be left out: the machine shows the mark as an observation when it
 * reaches the piece. Leaving a piece out cannot change a row whose outputs do not contain its mark.
 */
export function marked(role: RoleMachine): RoleMachine {
  const omissions = omissionsOf(role.machine);
  const machine = changed(role.machine, (config) => {
    /** In reverse, so that the indexes of earlier places stay valid. */
    for (const { name, at } of omissions.toReversed()) {
      const mark = observe({ type: 'fault', fault: `${MARK}${name}` });
      const holder = normalized(config, at);
      const last = at.at(-1) as string | number;
      if (Array.isArray(holder) && at.at(-2) !== 'always' && at.at(-3) !== 'on') {
        holder.splice(last as number, 0, mark);
        continue;
      }
      const all = Array.isArray(holder) ? [holder[last as number]] : holder[last];
      const branches = all as { actions?: unknown }[];
      for (const branch of branches) branch.actions = [mark, ...listOf(branch.actions)];
    }
  });
  return { ...role, machine };
}

/** The omission whose mark an observation is. */
export const omissionMarkedBy = (observation: {
  readonly type: string;
  readonly fault?: unknown;
}): string | undefined =>
  observation.type === 'fault' && String(observation.fault).startsWith(MARK)
    ? String(observation.fault).slice(MARK.length)
    : undefined;

type Holder = Record<string | number, unknown> | unknown[];

/** Functions and what a class has made are shared with the original. */
function copied(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(copied);
  if (typeof value !== 'object' || value === null || !isObjectPrototype(Object.getPrototypeOf(value))) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copied(each)]));
}

function changed(machine: AnyStateMachine, change: (config: Record<string, unknown>) => void): AnyStateMachine {
  const config = copied(machine.config) as Record<string, unknown>;
  change(config);
  return createMachine(config as never).provide(machine.implementations as never) as AnyStateMachine;
}

/**
 * The object or list that holds the last part of a path. On the way, single actions and transitions are written as
 * lists, and every transition as an object.
 */
function normalized(config: Record<string, unknown>, at: readonly (string | number)[]): Holder {
  let holder: Holder = config;
  /** A state may be called `on` or `exit`, so the names of states are passed over. */
  const member = at.findIndex((key, index) => index % 2 === 0 && key !== 'states');
  const transitions =
    at[member] === 'on' || at[member] === 'after' ? member + 1 : at[member] === 'invoke' ? member + 2 : member;
  for (const [index, key] of at.entries()) {
    const isActions = index === member ? key === 'entry' || key === 'exit' : index > transitions && key === 'actions';
    const isTransitions = index === transitions && !isActions;
    const record = holder as Record<string | number, unknown>;
    if (isTransitions) record[key] = listOf(record[key]).map((each) => ({ ...transitionOf(each) }));
    if (isActions || (index === member && key === 'invoke')) record[key] = [...listOf(record[key])];
    if (index === at.length - 1) return holder;
    holder = record[key] as Holder;
  }
  return holder;
}
