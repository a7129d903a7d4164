/**
 * This file implements `System` for a delegated task under one draft of the gate. Campaigns, shrinking and replay know a task
 * only through that interface.
 */
import * as z from 'zod';
import type { TablesAfterRun } from '../../../model/composite/changed-transitions.ts';
import { type DelegationDraft, GATE_FAMILY } from '../../../model/delegation/draft.ts';
import { DELEGATION_PROPERTY_NAMES } from '../../../model/delegation/property-names.ts';
import { mapParsed } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Property } from '../../../properties/property.ts';
import { DELEGATION_PROPERTIES } from '../../../properties/registry.ts';
import type { Recorder } from '../../run/observations/recorder.ts';
import { FamilySystem } from '../../run/systems/family-system.ts';
import type { Migration, SystemKind } from '../../run/systems/kind.ts';
import { type CampaignFault, faultUse, type System } from '../../system.ts';
import { canHappenIn, whyCannotComeUp } from './can-come-up.ts';
import { CompiledDelegation } from './compiled-delegation.ts';
import type { Delegation } from './delegation.ts';
import { DELEGATION_FAULT_CLASSES, type DelegationScenario, delegationScenarioSchema } from './scenario.ts';
import { DelegationSimulator } from './simulated/simulator.ts';

const FAILURE_FILE = { format: 'composite-finality/task-failure', version: 2 } as const;

/** Version 1 of the failure file stored the act under the key `delegation`, and its scenarios had no `organizationLeaves`. */
const fromVersion1: Migration = ({ delegation, scenario, ...file }) => ({
  ...file,
  version: 2,
  act: delegation,
  scenario: { organizationLeaves: false, ...Object(scenario) },
});

export const delegationSchema: z.ZodType<Delegation> = z.strictObject({
  taskId: z.string().min(1).max(128),
  taskClass: z.string().min(1).max(128),
  organization: z.string().min(1).max(128),
  hasSharedCoordinator: z.boolean(),
  hasCancelAndCompensate: z.boolean(),
  effects: z.strictObject({
    own: z.int().min(0).max(4),
    approved: z.int().min(0).max(4),
    byDelegates: z.int().min(0).max(4),
  }),
});

/** The base class holds the `draft`, and `compiled` caches the result of `compile` for each task. `GATE_FAMILY` parses and builds the drafts of the gate. */
export class DelegationSystem
  extends FamilySystem<DelegationDraft, Delegation, DelegationScenario, CompiledDelegation>
  implements System<Delegation, DelegationScenario>
{
  readonly failureFile = FAILURE_FILE;
  readonly properties = DELEGATION_PROPERTIES;
  protected readonly family = GATE_FAMILY;
  private knownOriginals: readonly DelegationSystem[] | undefined;

  protected compile(draft: DelegationDraft, delegation: Delegation): CompiledDelegation {
    return new CompiledDelegation(draft, delegation, DELEGATION_PROPERTIES);
  }

  /** Returns the draft that this one was derived from, and the reference. A report shows what they do in a failing run. */
  originals(): readonly DelegationSystem[] {
    const start = GATE_FAMILY.parse(this.draft.written?.from ?? GATE_FAMILY.withoutMutation(this.draft).name);
    const drafts = [...(start.ok ? [start.value] : []), GATE_FAMILY.reference];
    this.knownOriginals ??= drafts.filter(({ name }) => name !== this.name).map((draft) => new DelegationSystem(draft));
    return this.knownOriginals;
  }

  override canComeUp({ id }: Property, delegation: Delegation): boolean {
    return whyCannotComeUp(id, delegation) === null;
  }

  simulation(delegation: Delegation, scenario: DelegationScenario): DelegationSimulator {
    return new DelegationSimulator(this.compiled(delegation), scenario);
  }

  trace(recorder: Recorder, delegation: Delegation, end?: number): readonly Observation[] {
    return this.compiled(delegation).trace(recorder, end);
  }

  /** Returns the tables of the two machines, under the keys that `TablesAfterRun` has for a coordinator and a child. */
  tables(delegation: Delegation): TablesAfterRun {
    const { delegator, organization } = this.compiled(delegation);
    return { head: delegator, child: organization };
  }

  /** Shrinking tries a failing run again with one copy of the task less. */
  override simpler(
    delegation: Delegation,
    scenario: DelegationScenario,
  ): readonly (readonly [Delegation, DelegationScenario])[] {
    return scenario.tasks === 1 ? [] : [[delegation, { ...scenario, tasks: scenario.tasks - 1 }]];
  }

  /** Shrinking prefers the run with fewer copies of the task. */
  size(_delegation: Delegation, { tasks }: DelegationScenario): readonly [number] {
    return [tasks];
  }

  override concurrentCopies({ tasks }: DelegationScenario): number {
    return tasks;
  }

  nameOf({ taskId }: Delegation): string {
    return taskId;
  }

  faults(delegation: Delegation, scenarios: readonly DelegationScenario[]): readonly CampaignFault[] {
    return DELEGATION_FAULT_CLASSES.map((fault) => ({
      name: fault.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`),
      use: faultUse(scenarios, ({ faults }) => faults[fault], canHappenIn(fault, delegation)),
    }));
  }
}

/** Tells the reader of failure files how to parse and migrate those of a delegated task. */
export const DELEGATION: SystemKind<Delegation, DelegationScenario> = {
  name: 'delegated task',
  failureFile: FAILURE_FILE,
  migrations: { 1: fromVersion1 },
  act: delegationSchema,
  scenario: delegationScenarioSchema,
  propertyIds: DELEGATION_PROPERTY_NAMES,
  named: (name) => mapParsed(GATE_FAMILY.parse(name), (draft) => new DelegationSystem(draft)),
};
