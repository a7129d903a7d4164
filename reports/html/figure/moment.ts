/**
 * Computes the state of every party and the verdict on every property after one event of a timeline. Each event has only what it changes, as
 * pairs of an index and a new value, so this file replays the events up to that one.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import type { PropertyVerdict } from '../../../properties/results/verdict.ts';

export interface Moment {
  /** By party; undefined if its state is not known. */
  readonly states: readonly (string | undefined)[];
  /** By property. */
  readonly verdicts: readonly PropertyVerdict[];
}

export function stateAfterEvent({ parties, properties, events }: Timeline, event: number): Moment {
  const states: (string | undefined)[] = parties.map(() => undefined);
  const verdicts: PropertyVerdict[] = properties.map(() => 'not exercised');
  for (const each of events.slice(0, event + 1)) {
    for (const [party, state] of each.states ?? []) states[party] = state;
    for (const [property, verdict] of each.verdicts ?? []) verdicts[property] = verdict;
  }
  return { states, verdicts };
}
