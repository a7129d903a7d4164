/**
 * `composite-finality/fast-check`: arbitraries with which a user's own `fc.assert` drives the simulator or an adapter. fast-check is an
 * optional peer, so the rest of the library does not import this folder.
 */

import './version.ts';
import type { OpenScenario } from '../../extras/own-models/engine/scenario.ts';
import { OPEN } from '../../extras/own-models/engine/system.ts';
import type { TimedScenario } from '../../extras/sagas/simulator/scenario.ts';
import { SAGA } from '../../extras/sagas/system/system.ts';
import type { DelegationPropertyName } from '../../model/delegation/property-names.ts';
import type { SagaPropertyName } from '../../model/saga/property-names.ts';
import type { CompositePropertyId } from '../../properties/property.ts';
import type { Scenario } from '../../sims/composite/scenario.ts';
import type { SystemKind } from '../../sims/run/kind.ts';
import type { AnyScenario } from '../../sims/system.ts';
import type { CompositePlanEntry } from '../../sims/systems/composite/plan-entries.ts';
import { COMPOSITE } from '../../sims/systems/composite/system.ts';
import type { TaskPlanEntry } from '../../sims/systems/delegation/plan-entries.ts';
import type { DelegationScenario } from '../../sims/systems/delegation/scenario.ts';
import { DELEGATION } from '../../sims/systems/delegation/system.ts';
import { usageError } from '../input-error.ts';
import { simulationInputFrom } from '../kinds/index.ts';
import type { SimulationInput } from '../kinds/kind.ts';
import type { PlanRun } from '../library/fault-plan.ts';
import { type DraftInput, given, type Input } from '../library/given.ts';
import { onDemand } from '../library/on-demand.ts';
import { refuseMisspeltOptions } from '../library/option-names.ts';
import { Schedules } from './arbitrary.ts';
import type { ModelOptions } from './models.ts';
import { Player } from './player.ts';

export type { Tape } from '../../sims/run/choices.ts';
export { type HooksSchedule, hooksSchedules } from './hooks-schedules.ts';
export { compositeModel, type Model, type ModelOptions, taskModel } from './models.ts';
export type { RunScheduleOptions, ScheduleRun } from './run-schedule.ts';
export type { PlayedRun, Schedule } from './schedule.ts';
export { type SinkSchedule, sinkSchedules } from './sink-schedules.ts';
export type { CompositePlanEntry, PlanRun, Schedules, TaskPlanEntry };
export type CompositePlan = readonly CompositePlanEntry[];
export type TaskPlan = readonly TaskPlanEntry[];

/**
 * Runs one schedule against your hooks or your sink, with a fresh `dataDir`. The promise rejects with the explained failure, and also
 * if the run could not be judged. The promise has no value, so a property can return it.
 *
 * @example
 * await fc.assert(fc.asyncProperty(hooksSchedules(), (schedule) => runSchedule('hooks', createHooks, schedule)));
 */
export const runSchedule = onDemand(async () => (await import('./run-schedule.ts')).runSchedule);

export interface ScheduleOptions extends ModelOptions {
  /** The scenarios or faults to draw from, joined by commas. The default is `main`, which has all scenarios. */
  readonly faults?: string;
}

/**
 * Draws runs of a composite as tapes, the sequences of choices that `finality sim` saves. `compositeModel` gives counterexamples that
 * are easier to read.
 *
 * @example
 * fc.assert(fc.property(compositeSchedules('invoice.composite.json'), (schedule) => schedule.play().assertHolds()));
 */
export function compositeSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<CompositePropertyId, Scenario> {
  return schedulesOf(COMPOSITE, document, options);
}

/**
 * Draws runs of a delegated task as tapes, the sequences of choices that `finality sim` saves. `taskModel` gives counterexamples that
 * are easier to read.
 *
 * @example
 * fc.assert(fc.property(taskSchedules('booking.task.json'), (schedule) => schedule.play().assertHolds()));
 */
export function taskSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<DelegationPropertyName, DelegationScenario> {
  return schedulesOf(DELEGATION, document, options);
}

/**
 * Draws runs of a saga as tapes, the sequences of choices that `finality sim` saves.
 *
 * @example
 * fc.assert(fc.property(sagaSchedules('trip.workflow.json'), (schedule) => schedule.play().assertHolds()));
 */
export function sagaSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<SagaPropertyName, TimedScenario> {
  return schedulesOf(SAGA, document, options);
}

/**
 * Draws runs of your own system as tapes, the sequences of choices that `finality sim` saves. The system is a file, or what
 * `defineSystem` returns. `play` also accepts another system with the same parties.
 *
 * @example
 * fc.assert(fc.property(systemSchedules('payment.ts'), (schedule) => schedule.play().assertHolds()));
 */
export function systemSchedules(
  system: Input,
  options: Pick<ScheduleOptions, 'faults'> = {},
): Schedules<string, OpenScenario> {
  return schedulesOf(OPEN, system, options);
}

function schedulesOf<Id extends string, Act, Kind extends AnyScenario>(
  kind: SystemKind<Act, Kind>,
  document: Input,
  options: ScheduleOptions,
): Schedules<Id, Kind> {
  refuseMisspeltOptions('an arbitrary of schedules', options);
  const { draft = 'reference', faults = 'main', despiteLint = false } = options;
  const subjectUnder = (under: Input): SimulationInput => {
    const asked = kind.name === 'system' ? given(under, {}) : given(document, { draft: under as DraftInput });
    const subject = simulationInputFrom(asked.file, { ...asked, faults, despiteLint });
    if (subject.kind !== kind.name) throw usageError(`${asked.file} is a ${subject.kind}, not a ${kind.name}`);
    return subject;
  };
  const first: Input = kind.name === 'system' ? document : draft;
  const subject = subjectUnder(first);
  const players = new Map([[first, new Player(subject)]]);
  const playerOf = (under = first): Player => {
    const player = players.get(under) ?? new Player(subjectUnder(under));
    players.set(under, player);
    return player;
  };
  return new Schedules(playerOf, subject.scenarios as readonly Kind[], kind.scenario);
}
