/**
 * The *point of no return* of a failing run is the first observation after which no continuation of the run can end correctly. A system
 * finds that point with the model checker. This file defines the system's answer, and locates it among the events of a timeline.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';

export type PointOfNoReturn =
  /** `instead` names other steps that could have come before the observation `seq`, and after which it would have been harmless. */
  | { readonly seq: number; readonly instead: readonly string[] }
  /** The point was not found, for the reason that is given. */
  | { readonly unknown: string };

/** Replaces the `seq` of the observation by the index of its event in the timeline. */
export function noReturnInTimeline(events: Timeline['events'], noReturn: PointOfNoReturn): Timeline['noReturn'] {
  if ('unknown' in noReturn) return noReturn;
  const event = events.findIndex(({ seq }) => seq === noReturn.seq);
  return event < 0 ? { unknown: 'it lies before the first event that is shown' } : { event, instead: noReturn.instead };
}
