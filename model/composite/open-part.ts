/**
 * The part of a draft that is made of functions: roles and properties of its own, and the charts that speak to them. It
 * cannot be sent to another thread, and only the open engine runs it.
 */
import type { AnyStateMachine } from 'xstate';
import { handles } from '../machine/dead-handlers.ts';
import type { RoleMachine } from '../machine/setup.ts';
import { OUTPUT_TYPES, type Output } from '../outputs.ts';
import { Chart, nodesOf, transitionsOf } from '../system/chart.ts';
import type { RoleDefinition, SystemDefinition, SystemProperty } from '../system/definition.ts';
import { BUILT, CHARTS, type ChartName, kindOfChart, machineOf } from './machines.ts';
import type { OwnCharts } from './own-machines.ts';

/** The role through which every party reaches the log, if a draft has it; and the address of the party that it serves. */
export const LOG_CLIENT = 'logClient';
export const CALLER = 'caller';

export interface DraftNetwork extends Omit<NonNullable<SystemDefinition['network']>, 'timely'> {
  /** Roles that are called like a register: a message to or from one arrives at once, or not at all if it is down. */
  readonly calls?: readonly string[];
}

export interface OpenPart {
  readonly charts: OwnCharts;
  readonly roles: Readonly<Record<string, RoleDefinition>>;
  readonly properties: Readonly<Record<string, SystemProperty>>;
  readonly network?: DraftNetwork | undefined;
  readonly faults?: Omit<NonNullable<SystemDefinition['faults']>, 'partition'> | undefined;
  readonly ordered?: true;
  readonly within?: SystemDefinition['within'] | undefined;
}

type WithCharts = Parameters<typeof machineOf>[0] & { readonly open?: OpenPart };

/** The chart of a built-in role. A draft whose file has only been closed to tables has none. */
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

/** The texts of the actions with which a draft's chart decides at run time what it puts out. */
export function computedIn({ machine }: RoleMachine, given: RoleMachine): readonly string[] {
  const known = Object.values(given.machine.implementations.actions);
  const own = Object.values(machine.implementations.actions).filter((action) => !known.includes(action));
  const enqueuing = own.flatMap((action) => (action !== undefined && 'collect' in action ? [action.collect] : []));
  const parameters = actionsIn(machine).flatMap(({ type = '', params }) =>
    (OUTPUT_TYPES as readonly string[]).includes(type) && typeof params === 'function' ? [params] : [],
  );
  return [...enqueuing, ...parameters].map(String);
}

/** Whether a chart names the receiver of a message, which the tuned engines cannot deliver. */
export const addresses = (role: RoleMachine, given: RoleMachine): boolean =>
  outputsIn(role.machine).some((output) => output.type === 'send' && output.to !== undefined) ||
  computedIn(role, given).some((text) => /\b(sendTo|reply)\b/.test(text));

/** Whether a chart may get events that no chart of a built-in role names for it. */
export function isAddressed({ open, rules }: WithCharts, name: ChartName): boolean {
  const kind = kindOfChart(name);
  if (open === undefined) return false;
  const own = CHARTS.flatMap((each) => {
    const role = open.charts[each];
    return role === undefined ? [] : [[role, BUILT[kindOfChart(each)](rules)] as const];
  });
  const roles = Object.values(open.roles).map(({ machine }) => new Chart(machine));
  if (own.some(([role, given]) => computedIn(role, given).length > 0)) return true;
  if (kind !== 'child') return false;
  const sent = [
    ...own
      .flatMap(([{ machine }]) => outputsIn(machine))
      .flatMap((each) => (each.type === 'send' && each.to !== undefined ? [each.message.type] : [])),
    ...roles.flatMap(({ sends }) => sends.map(({ message }) => message)),
  ];
  const { machine } = open.charts[name] ?? open.charts.child ?? BUILT.child(rules);
  return roles.some(({ computed }) => computed.length > 0) || sent.some((type) => handles(machine, type));
}
