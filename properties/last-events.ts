/**
 * This file cuts a timeline that is too long down to its last events. Several fields of a timeline are indexes of events, so they are
 * shifted, or dropped with their event: each event's `cause`, the `witnesses` that show the violation, the point of no return (`noReturn`),
 * and the event at which another draft diverges (`parting`).
 */
import type { Timeline, TimelineEvent } from './results/timeline.ts';

/** Keeps the last `most` events. The first kept event also gets all states and verdicts that the dropped events have set. */
export function lastEvents(timeline: Timeline, most: number): Timeline {
  const { events, witnesses, omitted, noReturn, parting, ...rest } = timeline;
  const from = events.length - most;
  if (from <= 0) return timeline;
  const kept = events.slice(from).map(({ cause, ...event }, index): TimelineEvent => {
    const isCauseKept = cause !== undefined && cause >= from;
    return {
      ...event,
      ...(isCauseKept ? { cause: cause - from } : {}),
      ...(index === 0 ? latestStatesAndVerdicts(events.slice(0, from + 1)) : {}),
    };
  });
  return {
    ...rest,
    events: kept,
    omitted: omitted + from,
    witnesses: witnesses.filter((place) => place >= from).map((place) => place - from),
    ...shiftedPointOfNoReturn(noReturn, from),
    ...(parting === undefined || parting.event < from ? {} : { parting: { ...parting, event: parting.event - from } }),
  };
}

/** Returns the latest state of each party and the latest verdict of each property. */
function latestStatesAndVerdicts(events: readonly TimelineEvent[]): Pick<TimelineEvent, 'states' | 'verdicts'> {
  const states = new Map(events.flatMap((each) => each.states ?? []));
  const verdicts = new Map(events.flatMap((each) => each.verdicts ?? []));
  return {
    ...(states.size === 0 ? {} : { states: [...states] }),
    ...(verdicts.size === 0 ? {} : { verdicts: [...verdicts] }),
  };
}

function shiftedPointOfNoReturn(noReturn: Timeline['noReturn'], from: number): Pick<Timeline, 'noReturn'> {
  if (noReturn === undefined) return {};
  /** This form has no index, and only says why no such point is known. */
  if ('unknown' in noReturn) return { noReturn };
  return noReturn.event < from ? {} : { noReturn: { ...noReturn, event: noReturn.event - from } };
}
