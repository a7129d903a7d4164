/**
 * Computes the layout of a space-time diagram. Each party has a vertical lane, each shown event has a row, and time
 * flows downwards. There are three kinds of connections:
 *
 * - An `Arrow` leads from an event down to an event of another party that it has caused, such as the arrival of a
 *   message. If the direct cause is not shown, the arrow begins at the nearest shown cause.
 * - A `RowExchange` is a horizontal arrow within one row: a reply, or an event that involves a second party (its `with`).
 * - A `Bar` spans the rows during which a call is open.
 */

import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { causeIfEarlier, NO_RESPONSE_YET } from '../../../properties/results/timeline-steps.ts';
import { logAccessSpans, replyOf } from './calls.ts';
import { outageSpans } from './outages.ts';

interface Place {
  readonly row: number;
  readonly lane: number;
}

export interface Arrow {
  readonly from: Place;
  readonly to: Place;
  /** Another party, which is not shown here, passed it on. */
  readonly isIndirect: boolean;
  /** The name of the message, if the timeline has it. */
  readonly message?: string;
}

/** From the crash of a party to its restart, or from the loss of the log to its return. */
export interface Outage {
  readonly lane: number;
  readonly from: number;
  /** The number of rows if it lasts to the end. */
  readonly to: number;
  readonly isCrash: boolean;
}

/** An access to the log, or a call that is being handled. It begins above its first row if the call itself is not shown. */
export interface Bar {
  readonly lane: number;
  readonly from: number;
  readonly to: number;
}

/** An arrow within one row, between the event's lane and another one. */
export interface RowExchange {
  readonly lane: number;
  /**
   * - `call`: the party calls the other lane.
   * - `answer`: the party gets the result of its own request from the other lane, as when it reads the log.
   * - `no answer`: that result never comes.
   * - `reply`: the party replies to a call that came from the other lane.
   * - `lost`: the party sends a message or a reply that never arrives.
   * - `statement`: the party sends a statement to its store, and gets the response.
   */
  readonly kind: 'statement' | 'answer' | 'no answer' | 'reply' | 'lost' | 'call';
}

export interface Layout {
  /** The party of each lane. */
  readonly lanes: readonly number[];
  /** The event of each row. */
  readonly rows: readonly number[];
  readonly arrows: readonly Arrow[];
  readonly outages: readonly Outage[];
  readonly bars: readonly Bar[];
  /** By row. */
  readonly exchanges: ReadonlyMap<number, RowExchange>;
}

/** `shown` has the indexes of the events to draw, in order. A party in `hidden` gets no lane, even as a `with`. */
export function layoutOf(
  timeline: Timeline,
  shown: readonly number[],
  hidden: ReadonlySet<number> = new Set(),
): Layout {
  const { events } = timeline;
  const rowOf = new Map(shown.map((event, row) => [event, row]));
  const involved = new Set(shown.flatMap((event) => [events[event]?.party, events[event]?.with]));
  const lanes = timeline.parties.flatMap((_, party) => (involved.has(party) && !hidden.has(party) ? [party] : []));
  const laneOf = new Map(lanes.map((party, lane) => [party, lane]));
  const placeOf = (event: number): Place => ({
    row: rowOf.get(event) ?? 0,
    lane: laneOf.get(events[event]?.party ?? 0) ?? 0,
  });
  const arrows: Arrow[] = [];
  const exchanges = new Map<number, RowExchange>();
  const drawnArrivals = new Set<string>();
  for (const [row, index] of shown.entries()) {
    const event = events[index];
    if (event === undefined) continue;

    // Follow the causes back to the nearest event that is shown. That event is the origin of the arrow.
    const skippedParties: (number | undefined)[] = [];
    let cause = causeIfEarlier(index, event.cause);
    /** The message may have arrived with an earlier event of the same party, which is not shown. */
    let { message } = event;
    while (cause !== undefined && !rowOf.has(cause)) {
      if (events[cause]?.party === event.party) message = events[cause]?.message ?? message;
      skippedParties.push(events[cause]?.party);
      cause = causeIfEarlier(cause, events[cause]?.cause);
    }
    const origin = cause === undefined ? undefined : events[cause];
    const reply = replyOf(timeline, index);
    /**
     * A call gets one arrow at most. It gets none if it is drawn as a bar, because it has an `until`. Its reply gets
     * none if an earlier event of the same party, such as the effect of the call, has received the arrow.
     */
    const isAlreadyDrawn =
      origin?.until !== undefined || (reply !== undefined && drawnArrivals.has(`${cause} ${event.party}`));
    drawnArrivals.add(`${cause} ${event.party}`);
    if (cause !== undefined && origin !== undefined && mayBeMessage(origin, event) && !isAlreadyDrawn) {
      const isIndirect = skippedParties.some((party) => party !== event.party && party !== origin.party);
      arrows.push({ from: placeOf(cause), to: placeOf(index), isIndirect, ...(message && { message }) });
    }

    // An exchange connects to the caller of a reply, or else to the party `with`, unless the arrow comes from there.
    const secondParty = reply?.to ?? (origin?.party === event.with ? undefined : event.with);
    const lane = secondParty === event.party ? undefined : laneOf.get(secondParty ?? -1);
    if (lane === undefined) continue;
    /** A message that arrives has its sending as its cause. So a message event without a cause is one that is sent. */
    const isUnpromptedSend = event.kind === 'message' && event.cause === undefined;
    const isCall = isUnpromptedSend || timeline.parties[secondParty ?? -1]?.role === 'provider';
    if (reply !== undefined) exchanges.set(row, { lane, kind: reply.isLost ? 'lost' : 'reply' });
    else if (event.isLost === true) exchanges.set(row, { lane, kind: event.kind === 'log' ? 'no answer' : 'lost' });
    else if (event.sender !== undefined) exchanges.set(row, { lane, kind: hasResponse(event) ? 'statement' : 'call' });
    else exchanges.set(row, { lane, kind: isCall ? 'call' : 'answer' });
  }

  // A call that has an `until` keeps the called party busy up to the event with that index.
  const calls = events.flatMap(({ with: party = -1, until: to = 0 }, from) => (to > from ? [{ party, from, to }] : []));
  const bars = [...logAccessSpans(timeline), ...calls].flatMap(({ party, from, to }): readonly Bar[] => {
    const [lane, end] = [laneOf.get(party), rowOf.get(to)];
    if (lane === undefined || end === undefined) return [];
    let first = end;
    while ((shown[first - 1] ?? -1) >= from) first--;
    /** The event of a row is drawn in the middle of the row, at 0.5. */
    return [{ lane, from: shown[first] === from ? first + 0.5 : first, to: end + 0.5 }];
  });
  return { lanes, rows: shown, arrows, outages: outagesOf(timeline, shown, laneOf), bars, exchanges };
}

function outagesOf(timeline: Timeline, shown: readonly number[], laneOf: ReadonlyMap<number, number>) {
  /** Returns the first row from this event on. */
  const rowAt = (event = Infinity): number => shown.findLastIndex((each) => each < event) + 1;
  return outageSpans(timeline).flatMap(({ party, isCrash, ...span }): readonly Outage[] => {
    const [lane, from, to] = [laneOf.get(party), rowAt(span.from), rowAt(span.to)];
    return lane !== undefined && from < to ? [{ lane, from, to, isCrash }] : [];
  });
}

const hasResponse = ({ kind, text }: TimelineEvent): boolean => kind !== 'fault' && !text.endsWith(NO_RESPONSE_YET);

const isFault = ({ kind }: TimelineEvent): boolean => ['crash', 'restart', 'outage', 'fault'].includes(kind);

/** The faults of one step follow each other, and the parties that suffer them exchange nothing. Nor does a party send a crash. */
function mayBeMessage(origin: TimelineEvent, event: TimelineEvent): boolean {
  if (origin.party === event.party || event.isOfAll === true) return false;
  return event.kind === 'fault' ? !isFault(origin) : !isFault(event);
}
