/** The arbitraries for sagas and for systems of one's own. */

import type { TimedScenario } from '../../../extras/sagas/simulator/scenario.ts';
import { SAGA } from '../../../extras/sagas/system/system.ts';
import type { SagaPropertyName } from '../../../model/saga/property-names.ts';
import type { GenericScenario } from '../../../sims/generic/scenario.ts';
import { GENERIC_KIND } from '../../../sims/generic/system.ts';
import type { Input } from '../../library/given.ts';
import type { Schedules } from '../arbitrary.ts';
import { type ScheduleOptions, schedulesOf } from '../tapes.ts';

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

/**
 * Draws runs of your own system as tapes, the sequences of choices that `finality sim` saves. The system is a file, or what
 * `defineSystem` returns. `play` also accepts another system with the same parties.
 *
 * @example
 * await fc.assert(fc.property(systemSchedules('payment.ts'), (schedule) => schedule.play().assertHolds()));
 */
export function systemSchedules(
  system: Input,
  options: Pick<ScheduleOptions, 'faults'> = {},
): Schedules<string, GenericScenario> {
  return schedulesOf(GENERIC_KIND, system, options);
}
