/**
 * Where everything of a space-time diagram is: time flows downwards, an event a row, a party a lane. Only the events that
 * are shown have a row, and an arrow leads around those that are not.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { earlier } from '../../../properties/results/timeline-steps.ts';
import { accessesOf, replyOf } from './calls.ts';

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
export interface Exchange {
  readonly lane: number;
  /** `answer` comes from that lane; `reply`, `lost` and `call` go to it. */
  readonly kind: 'answer' | 'reply' | 'lost' | 'call';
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
  readonly exchanges: ReadonlyMap<number, Exchange>;
}

/** `shown`: indexes of events, in order. `hidden`: parties that did none of them, and that get no lane for taking part. */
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
  const exchanges = new Map<number, Exchange>();
  const arrived = new Set<string>();
  for (const [row, index] of shown.entries()) {
    const event = events[index];
    if (event === undefined) continue;
    const between: (number | undefined)[] = [];
    let cause = earlier(index, event.cause);
    /** The message may have arrived with an earlier event of the same party, which is not shown. */
    let { message } = event;
    while (cause !== undefined && !rowOf.has(cause)) {
      if (events[cause]?.party === event.party) message = events[cause]?.message ?? message;
      between.push(events[cause]?.party);
      cause = earlier(cause, events[cause]?.cause);
    }
    const origin = cause === undefined ? undefined : events[cause];
    const reply = replyOf(timeline, index);
    /** A call that has an effect and then an answer arrives once. */
    const hasArrived = origin?.until !== undefined || (reply !== undefined && arrived.has(`${cause} ${event.party}`));
    arrived.add(`${cause} ${event.party}`);
    if (cause !== undefined && origin !== undefined && origin.party !== event.party && !hasArrived) {
      const isIndirect = between.some((party) => party !== event.party && party !== origin.party);
      arrows.push({ from: placeOf(cause), to: placeOf(index), isIndirect, ...(message && { message }) });
    }
    const other = reply?.to ?? (origin?.party === event.with ? undefined : event.with);
    const lane = other === event.party ? undefined : laneOf.get(other ?? -1);
    if (lane === undefined) continue;
    const isSent = event.kind === 'message' && event.cause === undefined;
    const isCall = isSent || timeline.parties[other ?? -1]?.role === 'provider';
    if (reply !== undefined) exchanges.set(row, { lane, kind: reply.isLost ? 'lost' : 'reply' });
    else exchanges.set(row, { lane, kind: event.isLost === true ? 'lost' : isCall ? 'call' : 'answer' });
  }
  const calls = events.flatMap(({ with: party = -1, until: to = 0 }, from) => (to > from ? [{ party, from, to }] : []));
  const bars = [...accessesOf(timeline), ...calls].flatMap(({ party, from, to }): readonly Bar[] => {
    const [lane, end] = [laneOf.get(party), rowOf.get(to)];
    if (lane === undefined || end === undefined) return [];
    let first = end;
    while ((shown[first - 1] ?? -1) >= from) first--;
    return [{ lane, from: shown[first] === from ? first + 0.5 : first, to: end + 0.5 }];
  });
  return { lanes, rows: shown, arrows, outages: outagesOf(timeline, shown, laneOf), bars, exchanges };
}

function outagesOf({ events }: Timeline, shown: readonly number[], laneOf: ReadonlyMap<number, number>) {
  const open = new Map<number, { readonly from: number; readonly isCrash: boolean }>();
  const outages: Outage[] = [];
  const close = (party: number, to: number) => {
    const began = open.get(party);
    const lane = laneOf.get(party);
    open.delete(party);
    if (began !== undefined && lane !== undefined && began.from < to) outages.push({ lane, to, ...began });
  };
  let row = 0;
  for (const [index, { kind, party }] of events.entries()) {
    while ((shown[row] ?? Number.POSITIVE_INFINITY) < index) row++;
    if (kind === 'crash' || kind === 'outage') {
      close(party, row);
      open.set(party, { from: row, isCrash: kind === 'crash' });
    } else if (kind === 'restart') close(party, row);
  }
  for (const party of [...open.keys()]) close(party, shown.length);
  return outages;
}
