/** Pairs the calls in a timeline with their replies, so that a diagram can draw the way back and the time between. */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { causeIfEarlier } from '../../../properties/results/timeline-steps.ts';

export interface TimelineReply {
  /** The index of the party that made the call. */
  readonly to: number;
  readonly isLost: boolean;
}

/** One read or write of the decision log. `from` is the index of the call, and `to` is that of its answer. */
export interface Access {
  readonly party: number;
  readonly from: number;
  readonly to: number;
}

/** Returns undefined unless the event at `index` answers a call of another party. That call is the event's `cause`. */
export function replyOf({ events }: Timeline, index: number): TimelineReply | undefined {
  const event = events[index];
  const call = events[causeIfEarlier(index, event?.cause) ?? -1];
  if (event?.reply === undefined || call === undefined || call.party === event.party) return undefined;
  return { to: call.party, isLost: event.reply === 'lost' };
}

/**
 * Lists the accesses in the order of their ends. An access ends at an event that the caller has `with` the log. From
 * there, one or two causes lead back to the call, depending on whether the log has an event of its own:
 *
 *     caller: calls the log  <-  caller: gets the answer
 *     caller: calls the log  <-  log: writes COMMIT  <-  caller: gets the answer
 *
 * A call is an event of the kind `log` that has no `with` yet. An access that is a single event is not listed.
 */
export function logAccessSpans({ events, parties }: Timeline): readonly Access[] {
  return events.flatMap(({ party, cause, with: logParty }, to): readonly Access[] => {
    if (parties[logParty ?? -1]?.role !== 'log') return [];
    const causeOfAnswer = causeIfEarlier(to, cause) ?? -1;
    const from =
      events[causeOfAnswer]?.party === logParty
        ? (causeIfEarlier(causeOfAnswer, events[causeOfAnswer]?.cause) ?? -1)
        : causeOfAnswer;
    const call = events[from];
    return call?.party === party && call.kind === 'log' && call.with === undefined ? [{ party, from, to }] : [];
  });
}
