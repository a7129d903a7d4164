/**
 * Chooses the events that a diagram shows, since a timeline may have thousands. Events are named by their indexes. The `witnesses` are the
 * events that show the violation.
 */

import type { Timeline } from '../../../properties/results/timeline.ts';
import { causeIfEarlier, mainEvents } from '../../../properties/results/timeline-steps.ts';

const MOST_AT_FIRST = 100;
const FEW = 8;

/**
 * What a diagram shows before a reader chooses: the main events and the calls to a provider. Of a long run these are the
 * last ones up to the end of the violation; of a run with hardly any, also others that led there.
 */
export function initiallyShownEvents(timeline: Timeline): readonly number[] {
  const { parties, events, witnesses, noReturn } = timeline;
  const marked = [...witnesses, ...(noReturn !== undefined && 'event' in noReturn ? [noReturn.event] : [])];
  const end = marked.length === 0 ? events.length - 1 : Math.max(...marked);
  const atProvider = [...events.keys()].filter((index) => parties[events[index]?.with ?? -1]?.role === 'provider');
  const main = inOrder([...mainEvents(timeline), ...atProvider]);
  if (main.length > MOST_AT_FIRST) {
    const last = main.filter((event) => event <= end).slice(-MOST_AT_FIRST);
    return inOrder([...marked, ...last]);
  }
  if (main.length >= FEW) return main;
  return inOrder([...main, ...inOrder([...causalPast(timeline, end)]).slice(-FEW)]);
}

const inOrder = (events: readonly number[]): readonly number[] => [...new Set(events)].sort((a, b) => a - b);

/**
 * All events that can have influenced this one, and itself: what its party did before, what led to that, and the same of
 * every party that took part.
 */
export function causalPast({ events }: Timeline, event: number): ReadonlySet<number> {
  const past = new Set([event]);
  const parties = new Set<number>();
  for (let index = event; index >= 0; index--) {
    const each = events[index];
    if (each === undefined || !(past.has(index) || parties.has(each.party))) continue;
    past.add(index);
    parties.add(each.party);
    if (each.with !== undefined) parties.add(each.with);
    const cause = causeIfEarlier(index, each.cause);
    if (cause !== undefined) past.add(cause);
  }
  return past;
}
