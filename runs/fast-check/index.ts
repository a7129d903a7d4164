/**
 * `composite-finality/fast-check`: arbitraries with which a user's own `fc.assert` drives the simulator or an adapter. fast-check is an
 * optional peer, so the rest of the library does not import this folder.
 */

import '../../conformance/io/refuse-old-node.ts';
import './version.ts';
import type { DelegationPropertyName } from '../../model/delegation/property-names.ts';
import type { CompositePropertyId } from '../../properties/property.ts';
import type { CompositeScenario } from '../../sims/composite/scenario.ts';
import type { CompositePlanEntry } from '../../sims/systems/composite/plan-entries.ts';
import { COMPOSITE } from '../../sims/systems/composite/system.ts';
import type { TaskPlanEntry } from '../../sims/systems/delegation/plan-entries.ts';
import type { DelegationScenario } from '../../sims/systems/delegation/scenario.ts';
import { DELEGATION } from '../../sims/systems/delegation/system.ts';
import type { PlanRun } from '../library/fault-plan.ts';
import type { Input } from '../library/given.ts';
import { onDemand } from '../library/on-demand.ts';
import type { Schedules } from './arbitrary.ts';
import { type ScheduleOptions, schedulesOf } from './tapes.ts';

export type { ChoiceSequence as Tape } from '../../sims/run/choices.ts';
export { type HooksSchedule, hooksSchedules } from './hooks-schedules.ts';
export { compositeModel, type Model, type ModelOptions, taskModel } from './models.ts';
export type { RunScheduleOptions, ScheduleRun } from './run-schedule.ts';
export type { PlayedRun, Schedule } from './schedule.ts';
export { type SinkSchedule, sinkSchedules } from './sink-schedules.ts';
export type { CompositePlanEntry, PlanRun, ScheduleOptions, Schedules, TaskPlanEntry };
export type CompositePlan = readonly CompositePlanEntry[];
export type TaskPlan = readonly TaskPlanEntry[];

/**
 * Runs one schedule against your hooks or your sink, with a fresh `dataDir`. The promise rejects with the explained failure, and also
 * if the run could not be judged. The promise has no value, so a property can return it. A schedule that does not apply to the target
 * is discarded, as by `fc.pre`.
 *
 * @example
 * await fc.assert(fc.asyncProperty(hooksSchedules(), (schedule) => runSchedule('hooks', createHooks, schedule)));
 */
export const runSchedule = onDemand(async () => (await import('./run-schedule.ts')).runSchedule);

/**
 * Draws runs of a composite as tapes, the sequences of choices that `finality sim` saves. `compositeModel` gives counterexamples that
 * are easier to read.
 *
 * @example
 * await fc.assert(fc.property(compositeSchedules('invoice.composite.json'), (schedule) => schedule.play().assertHolds()));
 */
export function compositeSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<CompositePropertyId, CompositeScenario> {
  return schedulesOf(COMPOSITE, document, options);
}

/**
 * Draws runs of a delegated task as tapes, the sequences of choices that `finality sim` saves. `taskModel` gives counterexamples that
 * are easier to read.
 *
 * @example
 * await fc.assert(fc.property(taskSchedules('booking.task.json'), (schedule) => schedule.play().assertHolds()));
 */
export function taskSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<DelegationPropertyName, DelegationScenario> {
  return schedulesOf(DELEGATION, document, options);
}
