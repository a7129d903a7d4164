/**
 * A *trace* is the part of a history that a report shows: what has happened since the case last began an experiment. Of the facts, only calls,
 * responses, kills and notes become *events* of the trace. Helper orders, which only answer a question of the suite, are left out, unless the report is
 * about one.
 *
 * A trace is a snapshot, so the control runs that follow a violation add nothing to it.
 *
 * An *experiment* is a few orders that a case takes through one situation. The fact `experiment` marks its start.
 */

import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { CallRecord, CompletedCall, Fact, Order, RequestOrigin } from './facts.ts';
import type { CaseState } from './fold.ts';
import type { CaseHistory } from './history.ts';
import type { StatementRecord } from './statements.ts';

type Event = Readonly<
  | { type: 'call'; called: CallRecord }
  | { type: 'response'; called: CompletedCall }
  /**
   * What became of a request to the provider. Its kind is `effect` if it has changed the books, and otherwise `fault` or `message`. The event stands for
   * `times` equal requests in a row.
   */
  | ({
      type: 'request';
      called: CallRecord;
      kind: TimelineEvent['kind'];
      text: string;
      hasFault: boolean;
      times: number;
    } & RequestOrigin)
  /** Something that the case has done. A kill has the kind `crash`. */
  | {
      type: 'note';
      order: Order | undefined;
      kind: TimelineEvent['kind'];
      text: string;
      /** How far the clocks have moved, if the note is about a skip of time. */
      skippedMs?: number | undefined;
      isOfService?: boolean;
      topUpBeganAt?: number | undefined;
    }
>;

/** All times are in ms of real time. */
export type TraceEvent = Event & { readonly at: number };

export interface Trace {
  readonly events: readonly TraceEvent[];
  /** All statements since the first event, also those that came after `endedAt`, as the job of a call may send them. */
  readonly statements: readonly StatementRecord[];
  /** When the next experiment began, if one has. */
  readonly endedAt: number;
  /** When the ledger last showed the right balance for the account of the failed order. */
  readonly wasRightAt: number;
  /** These three are those of the whole case, also of its earlier experiments. */
  readonly orders: readonly Order[];
  readonly calls: readonly CallRecord[];
  readonly state: CaseState;
}

export const orderOfEvent = (event: TraceEvent): Order | undefined =>
  event.type === 'note' ? event.order : event.called.order;

/** Returns the event for the fact at this index, if a report shows such facts. */
function eventAt({ facts, times }: CaseHistory, index: number): TraceEvent | undefined {
  const event = eventWithoutTime(facts[index]);
  return event && { ...event, at: times[index] ?? 0 };
}

function eventWithoutTime(fact: Fact | undefined): Event | undefined {
  switch (fact?.type) {
    case 'call':
      return { type: 'call', called: fact.called };
    case 'response':
      return { type: 'response', called: fact.called as CompletedCall };
    case 'note on request':
      return {
        type: 'request',
        called: fact.sender,
        kind: fact.kind,
        text: fact.text,
        hasFault: fact.hasFault,
        times: 1,
        route: fact.route,
        frames: fact.frames,
      };
    case 'note': {
      const { about, kind, text, skippedMs, topUpBeganAt } = fact;
      return { type: 'note', order: about, kind, text, skippedMs, topUpBeganAt };
    }
    case 'kill':
      return { type: 'note', order: undefined, kind: 'crash', text: fact.text, isOfService: fact.of === 'service' };
    default:
      return undefined;
  }
}

/** Lets one event stand for the equal requests that a call has sent in a row, unless those have changed the books. */
function withRepeatsCounted(events: readonly TraceEvent[]): readonly TraceEvent[] {
  const counted: TraceEvent[] = [];
  for (const event of events) {
    const mayRepeat = event.type === 'request' && event.kind !== 'effect';
    const index = mayRepeat
      ? counted.findLastIndex((each) => each.type !== 'request' || each.called === event.called)
      : -1;
    const last = counted[index];
    if (mayRepeat && last?.type === 'request' && last.text === event.text)
      counted[index] = { ...last, times: last.times + 1 };
    else counted.push(event);
  }
  return counted;
}

/** Returns how many facts had been added when the latest experiment among the first `end` facts began. */
export const startOfExperiment = ({ facts }: CaseHistory, end = facts.length): number =>
  facts.findLastIndex((fact, index) => index < end && fact.type === 'experiment') + 1;

/** `subject` is the order that the report is about. With `end`, the events are those of the time at which the history had so many facts. */
export function traceOf(history: CaseHistory, subject?: Order, end = history.facts.length): Trace {
  const { facts, times, orders, calls, state } = history;
  const isShown = (order: Order | undefined): boolean => order?.isHelper !== true || order === subject;
  const start = startOfExperiment(history, end);
  const events = facts.slice(start, end).flatMap((_, offset) => eventAt(history, start + offset) ?? []);
  const [first] = events;
  const beganAt = (first?.type === 'note' ? first.topUpBeganAt : undefined) ?? first?.at ?? Infinity;
  const nextExperiment = facts.findIndex((fact, index) => index >= end && fact.type === 'experiment');
  const lastRight = facts.findLastIndex(
    (fact) => fact.type === 'balance right' && fact.order.account === subject?.account,
  );
  return {
    statements: history.statements.filter((each) => each.beganAt >= beganAt).map((each) => ({ ...each })),
    endedAt: times[nextExperiment] ?? Infinity,
    wasRightAt: times[lastRight] ?? -Infinity,
    events: withRepeatsCounted(events.filter((event) => isShown(orderOfEvent(event)))),
    orders: [...orders],
    calls: calls.filter(({ order }) => isShown(order)),
    state: { ...state },
  };
}

/** Returns all that has happened after the first `count` facts, in whichever experiment and to whichever order. */
export function traceSince(
  history: CaseHistory,
  count: number,
): Pick<Trace, 'events' | 'statements' | 'calls' | 'orders'> {
  const { facts, times, statements, calls, orders } = history;
  const since = times[count - 1] ?? -Infinity;
  return {
    events: facts.slice(count).flatMap((_, offset) => eventAt(history, count + offset) ?? []),
    statements: statements.filter(({ beganAt }) => beganAt > since),
    calls: calls.filter(({ beganAt }) => beganAt > since),
    orders,
  };
}

/** Returns the latest kill, if it has come after the first `count` facts. */
export function killAfter(history: CaseHistory, count: number): TraceEvent | undefined {
  const index = history.facts.findLastIndex(({ type }) => type === 'kill');
  return index >= count ? eventAt(history, index) : undefined;
}
