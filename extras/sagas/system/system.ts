/**
 * Wraps the sagas of one draft as a `System`, the interface through which the commands simulate, shrink and replay. What one run is about (its `act`) is
 * a `SagaPlan`. The base class calls `compile` once for each plan, and `compiled` returns the result. `planSchema` is the form of a plan in failure
 * files. A step's `closures` are the proofs that its reversal needs: a composite is `contained`, or a remote task `discharged`.
 */

import * as z from 'zod';
import { LIMITS, mapParsed } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { REVERSAL_PROOFS } from '../../../model/saga/observations.ts';
import { SAGA_PROPERTY_NAMES } from '../../../model/saga/property-names.ts';
import type { Property } from '../../../properties/property.ts';
import { SAGA_PROPERTIES } from '../../../properties/registry.ts';
import type { Recorder } from '../../../sims/run/observations/recorder.ts';
import { FamilySystem } from '../../../sims/run/systems/family-system.ts';
import type { SystemKind } from '../../../sims/run/systems/kind.ts';
import { type CampaignFault, faultUse, type System } from '../../../sims/system.ts';
import { SAGA_FAMILY, type SagaDraft } from '../model/draft.ts';
import { MOST_STEPS, type PlannedStep, type SagaPlan } from '../model/plan.ts';
import { SELF_COMPENSATION } from '../model/provider.ts';
import { MESSAGE_FAULTS, type TimedScenario } from '../simulator/scenario.ts';
import { TimedSimulator } from '../simulator/simulator.ts';
import { type SimulatorInput, tablesOf } from '../simulator/timed.ts';
import { sagaAssembly } from './assembly.ts';
import { SAGA_BOUNDS } from './bounds.ts';
import { CompiledSaga } from './compiled-saga.ts';
import { IGNORABLE_FAULTS, internalEventsIn, SAGA_EVENT_DELAYS } from './internal-events.ts';
import { type SagaScenario, sagaScenarioSchema } from './scenario.ts';

const FAILURE_FILE = { format: 'composite-finality/saga-failure', version: 1 } as const;

const name = z.string().min(1).max(LIMITS.idLength);

export const planSchema: z.ZodType<SagaPlan> = z.strictObject({
  workflow: name,
  afterFailedInverse: z.enum(['stop', 'go on']),
  separatesDuties: z.boolean(),
  steps: z
    .array(
      z.strictObject({
        step: name,
        after: z.array(name).max(16),
        hasInverse: z.boolean(),
        remembersKeys: z.boolean(),
        forgetsKeys: z.literal(true).optional(),
        holdExpires: z.literal(true).optional(),
        notFound: z.enum(['final', 'provisional', 'none']),
        isRemoteTask: z.boolean(),
        closures: z.array(z.enum(REVERSAL_PROOFS)).max(2),
      }),
    )
    .min(1)
    .max(MOST_STEPS),
  invariants: z.array(z.strictObject({ stands: z.array(name).min(1).max(16), without: z.array(name).max(16) })).max(64),
});

const ABOUT_INVERSES: readonly string[] = [
  'SAGA-PHANTOM',
  'SAGA-ORDER',
  'SAGA-VERSION',
  'SAGA-STATE',
  'SAGA-PERMIT',
  'SAGA-DUTIES',
];

/** Returns the plan without a step, and without the invariants that name it. */
const without = ({ steps, invariants, ...rest }: SagaPlan, { step }: PlannedStep): SagaPlan => ({
  ...rest,
  steps: steps.filter((each) => each.step !== step),
  invariants: invariants.filter((each) => ![...each.stands, ...each.without].includes(step)),
});

/** This outcome is drawn at a separate choice point, so that it does not shift the saved choices among the others. */
const isDrawnApart = (event: object): boolean => 'fate' in event && event.fate === SELF_COMPENSATION;

interface CompiledPlan extends Pick<SimulatorInput, 'assembly' | 'tables'> {
  readonly compiled: CompiledSaga;
  /** The same assembly, with errors and bounces among the outcomes of calls. */
  readonly faulty: SimulatorInput['assembly'];
}

export class SagaSystem
  extends FamilySystem<SagaDraft, SagaPlan, TimedScenario, CompiledPlan>
  implements System<SagaPlan, TimedScenario>
{
  readonly failureFile = FAILURE_FILE;
  readonly properties = SAGA_PROPERTIES;
  protected readonly family = SAGA_FAMILY;

  /** Says whether a workflow can exercise a property at all. */
  override canComeUp({ id }: Property, { steps, invariants, separatesDuties }: SagaPlan): boolean {
    if (id === 'SAGA-INVARIANT') return invariants.length > 0;
    if (id === 'SAGA-DUTIES' && !separatesDuties) return false;
    if (id === 'SAGA-CONTAINED') return steps.some(({ closures }) => closures.includes('contained'));
    if (id === 'SAGA-DISCHARGED') return steps.some(({ closures }) => closures.includes('discharged'));
    return !ABOUT_INVERSES.includes(id) || steps.some(({ hasInverse }) => hasInverse);
  }

  simulation(plan: SagaPlan, scenario: SagaScenario): TimedSimulator {
    const { compiled, tables, faulty, assembly: plain } = this.compiled(plan);
    const assembly = scenario.providerFaults ? faulty : plain;
    const names = { head: 'orchestrator', children: plan.steps.map(({ step }) => step), operator: 'owner' };
    const end = compiled.endObservationId();
    const durations = new Map(Object.entries(this.draft.written?.durations ?? {}));
    return new TimedSimulator(
      {
        assembly,
        tables,
        jointMonitor: compiled.jointMonitor,
        observationIds: compiled.observationIds,
        end,
        names,
        after: SAGA_EVENT_DELAYS,
        durations,
        ignorable: IGNORABLE_FAULTS,
        hasOwnChoicePoint: isDrawnApart,
      },
      scenario,
    );
  }

  trace(recorder: Recorder, plan: SagaPlan, end?: number): readonly Observation[] {
    return this.compiled(plan).compiled.trace(recorder, end);
  }

  tables(plan: SagaPlan): SimulatorInput['tables'] {
    return this.compiled(plan).tables;
  }

  /** Offers the plans with one step less for shrinking. Only a step that no other builds on can go. */
  override simpler(plan: SagaPlan, scenario: TimedScenario): readonly (readonly [SagaPlan, TimedScenario])[] {
    if (plan.steps.length === 1) return [];
    return plan.steps
      .filter(({ step }) => !plan.steps.some(({ after }) => after.includes(step)))
      .map((last) => [without(plan, last), scenario]);
  }

  size({ steps }: SagaPlan): readonly [number] {
    return [steps.length];
  }

  nameOf({ workflow }: SagaPlan): string {
    return workflow;
  }

  /**
   * Lists the faults that a campaign counts. In a scenario, `fate` weighs the unusual outcomes of a call, and `mishap` the faults with a budget, such as
   * a restart.
   */
  faults(plan: SagaPlan, scenarios: readonly TimedScenario[]): readonly CampaignFault[] {
    return [
      ...MESSAGE_FAULTS.map((fault) => ({
        name: fault === 'fate' ? 'a provider refuses, or acts late' : fault,
        use: faultUse(scenarios, ({ faults }) => faults[fault]),
      })),
      ...internalEventsIn(plan)
        .filter(({ budget }) => budget !== undefined)
        .map(({ name }) => ({
          name,
          use: faultUse(scenarios, ({ faults }) => faults.mishap),
        })),
    ];
  }

  protected compile(draft: SagaDraft, plan: SagaPlan): CompiledPlan {
    const compiled = new CompiledSaga(plan, SAGA_PROPERTIES);
    const assembly = sagaAssembly(draft, compiled, SAGA_BOUNDS);
    const { eventsAtChild, eventsAtLeg } = sagaAssembly(draft, compiled, { ...SAGA_BOUNDS, errors: 1, bounces: 1 });
    return { compiled, assembly, faulty: { ...assembly, eventsAtChild, eventsAtLeg }, tables: tablesOf(assembly) };
  }
}

export const SAGA: SystemKind<SagaPlan, TimedScenario> = {
  name: 'saga',
  failureFile: FAILURE_FILE,
  act: planSchema,
  scenario: sagaScenarioSchema,
  propertyIds: SAGA_PROPERTY_NAMES,
  named: (name) => mapParsed(SAGA_FAMILY.parse(name), (draft) => new SagaSystem(draft)),
};
