/**
 * Gives the two machines of a draft for one task, in three layers. `delegationMachineFromRules` builds a machine from the
 * rules. `builtInDelegationMachine` also leaves out the handler, branch or output that the draft omits, if any. `delegationMachineOf`
 * prefers the table that the draft's file has made, if that file edits the machine.
 */
import { editedTablesOf, type FamilyDraft } from '../family/family.ts';
import type { Parsed } from '../input.ts';
import type { ChartOrTable } from '../machine/complete-table.ts';
import { machineWithOmission, type OmissionInChart, parseOmissionName } from '../machine/omissions.ts';
import type { RoleMachine } from '../machine/setup.ts';
import type { TaskEffectCounts } from './calls.ts';
import { delegatorMachine } from './delegator-variants.ts';
import { organizationMachine } from './organization.ts';
import type { DelegationRules } from './rules.ts';
import type { GateApplicability, OrganizationCapabilities } from './vocabulary.ts';

export const DELEGATION_MACHINES = ['delegator', 'organization'] as const;
export type DelegationMachineKind = (typeof DELEGATION_MACHINES)[number];

/** What the machines need to know of a task. */
export interface Task extends GateApplicability, OrganizationCapabilities {
  readonly effects: TaskEffectCounts;
}

/** The part of a draft that decides its machines. `written` is set if the draft comes from a file. */
interface WithDelegationMachines extends Pick<FamilyDraft, 'written'> {
  readonly rules: DelegationRules;
  readonly omission?: OmissionInChart<DelegationMachineKind>;
}

/** How many machines are cached. */
const MAX_CACHED = 32;
const cache = new Map<string, RoleMachine>();

/** Equal rules and tasks get the same machine, so that all searches share the reactions that were computed. */
export function delegationMachineFromRules(
  rules: DelegationRules,
  task: Task,
  kind: DelegationMachineKind,
): RoleMachine {
  const key = JSON.stringify([kind, rules, cacheKeysOfTask(task)]);
  const machine =
    cache.get(key) ??
    (kind === 'delegator' ? delegatorMachine(rules, task) : organizationMachine(rules, task.effects, task));
  if (cache.size >= MAX_CACHED) cache.clear();
  cache.set(key, machine);
  return machine;
}

export function builtInDelegationMachine(
  { rules, omission }: WithDelegationMachines,
  task: Task,
  kind: DelegationMachineKind,
): RoleMachine {
  const built = delegationMachineFromRules(rules, task, kind);
  return omission?.chart === kind
    ? { ...built, machine: machineWithOmission(built.machine, omission.omission) }
    : built;
}

/**
 * A cache key with all of a task that its machines depend on. It is a list because sagas, which share the cache of a
 * draft file's tables, have one such text for each step.
 */
export const cacheKeysOfTask = (task: Task): readonly string[] => {
  const { taskClass, hasSharedCoordinator, hasCancelAndCompensate, effects } = task;
  const { own, approved, byDelegates } = effects;
  return [JSON.stringify([taskClass, hasSharedCoordinator, hasCancelAndCompensate, own, approved, byDelegates])];
};

export function delegationMachineOf(
  draft: WithDelegationMachines,
  task: Task,
  kind: DelegationMachineKind,
): ChartOrTable {
  return editedTablesOf(draft, cacheKeysOfTask(task)).machines[kind] ?? builtInDelegationMachine(draft, task, kind);
}

/** A task for callers that need only the shape of the charts. That is the same for all tasks. */
export const ANY_TASK: Task = {
  taskClass: 'procurement',
  hasSharedCoordinator: false,
  hasCancelAndCompensate: false,
  effects: { own: 1, approved: 0, byDelegates: 0 },
};

/** Looks up the name of an omission in the charts that the rules give. */
export const parseDelegationOmission = (
  rules: DelegationRules,
  name: string,
): Parsed<OmissionInChart<DelegationMachineKind>> =>
  parseOmissionName(DELEGATION_MACHINES, (kind) => delegationMachineFromRules(rules, ANY_TASK, kind).machine, name);
