/**
 * A *trace* is the part of a history that a report shows: what has happened since the case last began an experiment. Of the facts, only
 * calls, responses, kills and notes become *events* of the trace. Helper orders are left out, unless the report is about one.
 *
 * A trace is a snapshot, so the control runs that follow a violation add nothing to it.
 */

import type { TimelineEvent } from '../../../properties/results/timeline.ts';
import type { CallRecord, CompletedCall, Fact, Order, StartOfService } from './facts.ts';
import type { CaseState } from './fold.ts';
import type { History } from './history.ts';

export type TraceEvent = Readonly<
  | { type: 'call'; called: CallRecord }
  | { type: 'response'; called: CompletedCall }
  /** What became of a request to the provider. The event stands for `times` equal requests in a row. */
  | { type: 'request'; called: CallRecord; kind: TimelineEvent['kind']; text: string; hasFault: boolean; times: number }
  /** Something that the case has done. A kill has the kind `crash`, and a kill of the service also says what the next start has done. */
  | {
      type: 'note';
      order: Order | undefined;
      kind: TimelineEvent['kind'];
      text: string;
      isOfService?: boolean;
      start?: StartOfService | undefined;
    }
>;

export interface Trace {
  readonly events: readonly TraceEvent[];
  /** These three are those of the whole case, also of its earlier experiments. */
  readonly orders: readonly Order[];
  readonly calls: readonly CallRecord[];
  readonly state: CaseState;
}

export const orderOfEvent = (event: TraceEvent): Order | undefined =>
  event.type === 'note' ? event.order : event.called.order;

/** Returns the event for the fact at this index, if a report shows such facts. */
function eventAt(facts: readonly Fact[], index: number): TraceEvent | undefined {
  const fact = facts[index];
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
      };
    case 'note':
      return { type: 'note', order: fact.about, kind: fact.kind, text: fact.text };
    case 'kill': {
      const isOfService = fact.of === 'service';
      const start = isOfService
        ? facts.slice(index).find((later) => later.type === 'service started')?.start
        : undefined;
      return { type: 'note', order: undefined, kind: 'crash', text: fact.text, isOfService, start };
    }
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
export const startOfExperiment = ({ facts }: History, end = facts.length): number =>
  facts.findLastIndex((fact, index) => index < end && fact.type === 'experiment') + 1;

/** `subject` is the order that the report is about. With `end`, the events are those of the time at which the history had so many facts. */
export function traceOf(history: History, subject?: Order, end = history.facts.length): Trace {
  const { facts, orders, calls, state } = history;
  const isShown = (order: Order | undefined): boolean => order?.isHelper !== true || order === subject;
  const start = startOfExperiment(history, end);
  const events = facts.slice(start, end).flatMap((_, offset) => eventAt(facts, start + offset) ?? []);
  return {
    events: withRepeatsCounted(events.filter((event) => isShown(orderOfEvent(event)))),
    orders: [...orders],
    calls: calls.filter(({ order }) => isShown(order)),
    state: { ...state },
  };
}

/** Returns the latest kill, if it has come after the first `count` facts. */
export function killAfter({ facts }: History, count: number): TraceEvent | undefined {
  const index = facts.findLastIndex(({ type }) => type === 'kill');
  return index >= count ? eventAt(facts, index) : undefined;
}
