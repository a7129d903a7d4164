/**
 * The part of a draft that only the generic engine can run, which a `Draft` holds in its field `open`: the roles and
 * properties that its file adds, and its edited charts. These are functions, so they cannot be sent to another thread
 * as tables are. This file has their type, and finds out what a chart may send without running it.
 */
import type { AnyStateMachine } from 'xstate';
import { hasHandlerForEvent } from '../machine/handlers.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { OUTPUT_TYPES, type Output } from '../outputs.ts';
import { Chart, nodesOf, transitionsOf } from '../system/chart.ts';
import type { RoleDefinition, SystemDefinition, SystemProperty } from '../system/definition.ts';
import type { EditedCharts } from './edited-tables.ts';
import { type ChartName, EDITABLE_CHART_NAMES, kindOfChart, MACHINE_BUILDERS, machineOf } from './machines.ts';

/** A role of this name replaces the built-in log: every party calls its own instance of that role. */
export const LOG_CLIENT = 'logClient';
/** The address by which a log client answers the party that it serves. */
export const CALLER_OF_LOG_CLIENT = 'caller';

/** The network of a system, without the option `timely`, under which timers wait until no message is in flight. */
export interface DraftNetwork extends Omit<NonNullable<SystemDefinition['network']>, 'timely'> {
  /** Roles that are called like a register: a message to or from one arrives at once, or not at all if it is down. */
  readonly calls?: readonly string[];
}

/** What a role of a draft may know of its composite. It is the third argument of the role's `input`. */
export interface CompositeFacts {
  /** The number of children that must prepare. */
  readonly children: number;
}

export type DraftRole<Machine extends AnyStateMachine = AnyStateMachine, State = never> = RoleDefinition<
  Machine,
  State,
  [composite: CompositeFacts]
>;

export interface GenericPart {
  readonly charts: EditedCharts;
  readonly roles: Readonly<Record<string, DraftRole>>;
  readonly properties: Readonly<Record<string, SystemProperty>>;
  readonly network?: DraftNetwork | undefined;
  readonly faults?: Omit<NonNullable<SystemDefinition['faults']>, 'partition'> | undefined;
  /** Sets, Maps and keys in the data of the added roles keep their order. Otherwise the engine sorts them. */
  readonly ordered?: true;
  /** A condition that bounds the search: states in which it is false are left out. */
  readonly within?: SystemDefinition['within'] | undefined;
}

type WithCharts = Parameters<typeof machineOf>[0] & { readonly open?: GenericPart };

/** The chart of a built-in role, with the file's edits. It throws if only the table of an edited chart was kept. */
export function chartOf(draft: WithCharts, name: ChartName): RoleMachine {
  const kind = kindOfChart(name);
  const { charts = {} } = draft.open ?? {};
  if (draft.open === undefined && draft.written?.machines?.[kind] !== undefined)
    throw new RangeError(`the ${kind} of this draft is only a table`);
  const { rules, omission } = draft;
  return charts[name] ?? charts[kind] ?? (machineOf({ rules, ...(omission && { omission }) }, kind) as RoleMachine);
}

interface NamedAction {
  readonly type?: string;
  readonly params?: unknown;
}

const actionsIn = ({ root }: AnyStateMachine): readonly NamedAction[] =>
  nodesOf(root).flatMap((node) => [
    ...node.entry,
    ...node.exit,
    ...transitionsOf(node).flatMap((transition) => transition.actions),
  ]) as readonly NamedAction[];

/** The outputs that a chart names, in any state and branch. */
export function outputsIn(machine: AnyStateMachine): readonly Output[] {
  return actionsIn(machine).flatMap(({ type = '', params }) =>
    (OUTPUT_TYPES as readonly string[]).includes(type) && typeof params === 'object'
      ? [{ type, ...params } as Output]
      : [],
  );
}

/**
 * The source text of the functions with which an edited chart computes outputs at run time. The actions of `builtIn` do
 * not count.
 */
export function sourcesOfComputedOutputs({ machine }: RoleMachine, builtIn: RoleMachine): readonly string[] {
  const known = Object.values(builtIn.machine.implementations.actions);
  const addedActions = Object.values(machine.implementations.actions).filter((action) => !known.includes(action));
  // XState keeps the function of an `enqueueActions` under the name `collect`.
  const enqueuing = addedActions.flatMap((action) =>
    action !== undefined && 'collect' in action ? [action.collect] : [],
  );
  const parameters = actionsIn(machine).flatMap(({ type = '', params }) =>
    (OUTPUT_TYPES as readonly string[]).includes(type) && typeof params === 'function' ? [params] : [],
  );
  return [...enqueuing, ...parameters].map(String);
}

/**
 * Whether a chart sends a message to a named receiver, which only the generic engine can deliver. For an output that is
 * computed, the function's source text has to tell.
 */
export const namesReceiver = (role: RoleMachine, builtIn: RoleMachine): boolean =>
  outputsIn(role.machine).some((output) => output.type === 'send' && output.to !== undefined) ||
  sourcesOfComputedOutputs(role, builtIn).some((text) => /\b(sendTo|reply)\b/.test(text));

/**
 * Whether this chart may receive events beyond those that the built-in routes between head, leg and child bring. Where
 * a message is computed at run time, the answer is yes, to be safe.
 */
export function mayGetAddressedMessages({ open, rules }: WithCharts, name: ChartName): boolean {
  if (open === undefined) return false;
  const edited = EDITABLE_CHART_NAMES.flatMap((each) => {
    const role = open.charts[each];
    return role === undefined ? [] : [{ role, builtIn: MACHINE_BUILDERS[kindOfChart(each)](rules) }];
  });
  const addedRoles = Object.values(open.roles).map(({ machine }) => new Chart(machine));
  const someChartComputes = edited.some(({ role, builtIn }) => sourcesOfComputedOutputs(role, builtIn).length > 0);
  if (someChartComputes) return true;
  if (kindOfChart(name) !== 'child') return false;

  const sentByName = edited
    .flatMap(({ role }) => outputsIn(role.machine))
    .flatMap((output) => (output.type === 'send' && output.to !== undefined ? [output.message.type] : []));
  const sentByAddedRoles = addedRoles.flatMap(({ sends }) => sends.map(({ message }) => message));
  const { machine: child } = open.charts[name] ?? open.charts.child ?? MACHINE_BUILDERS.child(rules);
  const someRoleComputes = addedRoles.some(({ computedActionSources: computed }) => computed.length > 0);
  return someRoleComputes || [...sentByName, ...sentByAddedRoles].some((type) => hasHandlerForEvent(child, type));
}
