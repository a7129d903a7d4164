/**
 * Shortens a timeline that is too long to be kept to its last events. Several fields of a timeline are indexes of
 * events, and so are shifted, or dropped with their event: each event's `cause`, the `witnesses` that show the
 * violation, the point of no return (`noReturn`), and the event at which another draft diverges (`parting`).
 */
import type { Timeline, TimelineEvent } from './results/timeline.ts';

/** Keeps `most` events. The first of them says which states and verdicts there were by then. */
export function lastEvents(timeline: Timeline, most: number): Timeline {
  const { events, witnesses, omitted, noReturn, parting, ...rest } = timeline;
  const from = events.length - most;
  if (from <= 0) return timeline;
  const kept = events.slice(from).map(({ cause, ...event }, index): TimelineEvent => {
    const isLeft = cause !== undefined && cause >= from;
    return {
      ...event,
      ...(isLeft ? { cause: cause - from } : {}),
      ...(index === 0 ? soFar(events.slice(0, from + 1)) : {}),
    };
  });
  return {
    ...rest,
    events: kept,
    omitted: omitted + from,
    witnesses: witnesses.filter((place) => place >= from).map((place) => place - from),
    ...pointAfter(noReturn, from),
    ...(parting === undefined || parting.event < from ? {} : { parting: { ...parting, event: parting.event - from } }),
  };
}

/** The latest state of each party and the latest verdict of each property. */
function soFar(events: readonly TimelineEvent[]): Pick<TimelineEvent, 'states' | 'verdicts'> {
  const states = new Map(events.flatMap((each) => each.states ?? []));
  const verdicts = new Map(events.flatMap((each) => each.verdicts ?? []));
  return {
    ...(states.size === 0 ? {} : { states: [...states] }),
    ...(verdicts.size === 0 ? {} : { verdicts: [...verdicts] }),
  };
}

function pointAfter(noReturn: Timeline['noReturn'], from: number): Pick<Timeline, 'noReturn'> {
  if (noReturn === undefined) return {};
  /** This form has no index, and only says why no such point is known. */
  if ('unknown' in noReturn) return { noReturn };
  return noReturn.event < from ? {} : { noReturn: { ...noReturn, event: noReturn.event - from } };
}
