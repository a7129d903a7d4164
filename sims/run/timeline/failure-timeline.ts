/**
 * This file makes the timeline that a report draws of a failure. That is the timeline of the failing run, together with the event at which
 * a correct draft would have acted differently, if such a draft is known.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { RunViolation, SimulatedRunRecord } from '../run.ts';
import { divergenceOf } from './divergence.ts';
import { runTimeline } from './run-timeline.ts';

export function failureTimeline<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: SimulatedRunRecord<Act, Scenario>,
  violation: RunViolation,
): Timeline {
  const timeline = runTimeline(system, run, violation);
  const divergence = divergenceOf(system, run, timeline.events);
  /** Stored results have the divergence under the key `parting`, so that name must stay. */
  return divergence === undefined ? timeline : { ...timeline, parting: divergence };
}
