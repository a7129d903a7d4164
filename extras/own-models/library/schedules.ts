/** The arbitrary of `composite-finality/fast-check` for systems of one's own. */

import type { Schedules } from '../../../runs/fast-check/arbitrary.ts';
import { type ScheduleOptions, schedulesOf } from '../../../runs/fast-check/tapes.ts';
import type { Input } from '../../../runs/library/given.ts';
import type { GenericScenario } from '../../../sims/generic/scenario.ts';
import { GENERIC_KIND } from '../../../sims/generic/system.ts';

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
