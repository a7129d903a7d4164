/** Which events of a timeline a diagram shows. */
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';

/** What goes wrong or becomes real is shown also where it is no registry step. */
const ALWAYS: readonly TimelineEvent['kind'][] = ['crash', 'restart', 'outage', 'fault', 'effect'];

const MOST_AT_FIRST = 100;
const FEW = 8;

/**
 * The indexes of the registry steps, of what shows the violation, of what goes wrong, and of what the decision log does;
 * and of the timers that led to one of them.
 */
export function mainEvents({ parties, events, witnesses, noReturn }: Timeline): readonly number[] {
  const shown = new Set(witnesses);
  if (noReturn !== undefined && 'event' in noReturn) shown.add(noReturn.event);
  for (const [index, { isDetail, isImplied, kind, party }] of events.entries()) {
    const isMain = isDetail !== true || ALWAYS.includes(kind) || parties[party]?.role === 'log';
    if (isMain && isImplied !== true) shown.add(index);
  }
  for (const index of [...shown]) {
    let cause = events[index]?.cause;
    while (cause !== undefined && !shown.has(cause)) {
      if (events[cause]?.kind === 'timer') shown.add(cause);
      cause = earlier(cause, events[cause]?.cause);
    }
  }
  return inOrder([...shown]);
}

/**
 * What a diagram shows before a reader chooses: the main events and the calls to a provider. Of a long run these are the
 * last ones up to the end of the violation; of a run with hardly any, also others that led there.
 */
export function eventsAtFirst(timeline: Timeline): readonly number[] {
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

/** A cause is earlier than what it leads to. A file from elsewhere may say something else, and must not make this endless. */
export const earlier = (event: number, cause: number | undefined): number | undefined =>
  cause !== undefined && cause < event ? cause : undefined;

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
    const cause = earlier(index, each.cause);
    if (cause !== undefined) past.add(cause);
  }
  return past;
}
