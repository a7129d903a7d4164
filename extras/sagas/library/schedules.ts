/** The arbitrary of `composite-finality/fast-check` for sagas. */

import type { TimedScenario } from '../../../extras/sagas/simulator/scenario.ts';
import { SAGA } from '../../../extras/sagas/system/system.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';
import type { Schedules } from '../../../runs/fast-check/arbitrary.ts';
import { type ScheduleOptions, schedulesOf } from '../../../runs/fast-check/tapes.ts';
import type { Input } from '../../../runs/library/given.ts';

/**
 * Draws runs of a saga as tapes, the sequences of choices that `finality sim` saves.
 *
 * @example
 * await fc.assert(fc.property(sagaSchedules('trip.workflow.json'), (schedule) => schedule.play().assertHolds()));
 */
export function sagaSchedules(
  document: Input,
  options: ScheduleOptions = {},
): Schedules<SagaPropertyName, TimedScenario> {
  return schedulesOf(SAGA, document, options);
}
