/**
 * Turns a trace into the steps of a report, and chooses the few steps that show a violation. The events of a post whose reply was lost
 * become:
 *
 *     kit calls post for key-1
 *     post sends POST /charges: it TAKES EFFECT; the reply was lost
 *     post answers refused for key-1
 */

import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { thrownText } from '../../io/thrown.ts';
import { type Hooks, hookFor } from '../../kit/sink/hooks.ts';
import { keyOf } from '../../kit/sink/provider-key.ts';
import { isDefinite, isProbe, nameOf } from './calls.ts';
import type { CallRecord, CompletedCall, Order } from './facts.ts';
import { orderOfEvent, type Trace, type TraceEvent } from './trace.ts';

/** The columns of the diagram in a report. */
const PARTIES: readonly string[] = ['kit', 'reserve', 'post', 'release', 'lookup', 'provider', 'reverse'];
/** A report shows at most so many steps for one violation. */
const MAX_SHOWN = 12;
/** Of those steps, so many are kept for the faults that the order has met. */
const MAX_FAULTS_SHOWN = 4;

/** One step, as an arrow between two parties. A step that concerns all parties, such as a kill, has no `to`. */
interface Line {
  readonly from: string;
  readonly to: string | null;
  readonly kind: TimelineEvent['kind'];
  /** With `to`, it continues the name of the party. Without, it is a whole sentence. */
  readonly text: string;
}

function responseText({ order, outcome, thrown, response, why = response }: CompletedCall): string {
  if (thrown !== undefined) return `throws for ${order.name}: ${thrownText(thrown)}`;
  return `answers ${outcome} for ${order.name}${why ? ` (${why})` : ''}`;
}

function lineOf(event: TraceEvent): Line {
  if (event.type === 'note') return { from: 'kit', to: null, kind: event.kind, text: event.text };
  const hook = nameOf(event.called);
  if (event.type === 'request') {
    const text = event.times === 1 ? event.text : `${event.text} (${event.times} times)`;
    return { from: hook, to: 'provider', kind: event.kind, text };
  }
  if (event.type === 'response') return { from: hook, to: 'kit', kind: 'message', text: responseText(event.called) };
  const text = `calls ${hook} for ${event.called.order.name}`;
  if (!isProbe(event.called)) return { from: 'kit', to: hook, kind: 'message', text };
  return { from: 'kit', to: null, kind: 'message', text: `the test ${text}, to see whether a hold is left` };
}

/** Keys differ from run to run, so they are replaced by the names of their orders. */
export function withNames({ orders }: Pick<Trace, 'orders'>, text: string): string {
  return text.replace(/[0-9a-f]{32}/g, (key) => orders.find(({ call }) => keyOf(call) === key)?.name ?? key);
}

const linesOf = (trace: Trace): readonly Line[] =>
  trace.events.map(lineOf).map((line) => ({ ...line, text: withNames(trace, line.text) }));

/** Returns the trace as lines of text. */
export const scheduleOf = (trace: Trace): readonly ScheduleStep[] =>
  linesOf(trace).map(({ from, to, text }) => ({ text: to === null ? text : `${from} ${text}`, from, to }));

/** Returns the trace as the data of a diagram. `witnesses` are the indexes of the events that complete a violation. */
export function timelineOf(trace: Trace, witnesses: readonly number[], canReverse: boolean): Timeline {
  const parties = PARTIES.filter((name) => name !== 'reverse' || canReverse).map((name) => ({
    name,
    role: name === 'kit' || name === 'provider' ? name : 'hook',
  }));
  const events = linesOf(trace).map(({ from, to, kind, text }, seq): TimelineEvent => {
    const other = to === null ? { isOfAll: true as const } : { with: PARTIES.indexOf(to) };
    return { seq, at: seq, party: PARTIES.indexOf(from), kind, text, ...other };
  });
  return { clock: 'steps', parties, properties: [], events, omitted: 0, witnesses, charts: [] };
}

const callOf = (event: TraceEvent): CallRecord | undefined => (event.type === 'note' ? undefined : event.called);

/** True if another call for the same order begins or ends while this call is open. */
function overlapsAnother(called: CallRecord, events: readonly TraceEvent[]): boolean {
  const ofKey = events.filter((event) => event.type !== 'request' && callOf(event)?.order === called.order).map(callOf);
  return ofKey.lastIndexOf(called) !== ofKey.indexOf(called) + 1;
}

/** True for a lookup or an unclear call that has changed nothing, if a later try has the same response. */
function isRedundantTry(called: CallRecord, { calls }: Trace): boolean {
  const isSame = ({ hook, order, outcome }: CallRecord): boolean =>
    hook === called.hook && order === called.order && outcome === called.outcome;
  const hasShownNothing = called.hook === 'lookUp' || !isDefinite(called.outcome ?? 'unknown');
  return (
    hasShownNothing && called.sent.every(({ changes }) => changes.length === 0) && calls.findLast(isSame) !== called
  );
}

/**
 * Chooses the few events that a report shows for a violation, and returns their indexes. The last index completes the violation.
 * `hook` is the hook that is blamed. `seenAt` is the call or the order that has shown the violation; without it, all orders count.
 *
 * The faults that the order has met are always shown. The *central* events come next: those of the blamed call and of the call that has shown the violation. Any room that is left goes
 * to the latest other events that matter for the order, such as a fault, a kill or the response to an earlier call.
 */
export function eventsShowing(
  trace: Trace,
  hook: keyof Hooks,
  seenAt: CallRecord | Order | undefined,
): readonly number[] {
  const [seenInCall, order] = seenAt !== undefined && 'order' in seenAt ? [seenAt, seenAt.order] : [undefined, seenAt];
  const callsOfHook = trace.calls.filter((each) => hookFor(each.hook, each.order.call) === hook);
  const blamedCall =
    callsOfHook.find((each) => each === seenInCall) ??
    callsOfHook.findLast((each) => each.order === order) ??
    callsOfHook.at(-1);

  const isOfFailure = (event: TraceEvent): boolean =>
    seenAt === undefined || callOf(event) === seenAt || orderOfEvent(event) === seenAt;
  /** If the books of an order are found wrong between calls, a later kill, wait or call for another order may have done that. */
  const mayHaveChangedBooks = (event: TraceEvent): boolean =>
    seenInCall === undefined && (orderOfEvent(event) === undefined || callOf(event) === blamedCall);
  const lastIndex = trace.events.findLastIndex((event) => isOfFailure(event) || mayHaveChangedBooks(event));
  const events = trace.events.slice(0, lastIndex + 1);

  const isCentral = (event: TraceEvent): boolean =>
    event.type !== 'note' && [blamedCall, seenInCall].includes(event.called);
  const central = events.filter((event, index) => isCentral(event) || index === lastIndex).slice(-MAX_SHOWN);
  const others = eventsThatMatter(events, order, trace).filter((event) => !central.includes(event));
  const faults = faultsMetBy(order, events);
  const rest = [...others, ...central].filter((event) => !faults.includes(event));
  const shown = new Set([...faults, ...rest.slice(faults.length - MAX_SHOWN)]);
  return events.flatMap((event, index) => (shown.has(event) ? index : []));
}

/** Returns the first fault and the latest ones that the order has met. Without an order, all orders count. */
function faultsMetBy(order: Order | undefined, events: readonly TraceEvent[]): readonly TraceEvent[] {
  const isOfOrder = (event: TraceEvent): boolean => order === undefined || orderOfEvent(event) === order;
  const firstOfOrder = events.findIndex(isOfOrder);
  const faults = events.filter((event, index) => {
    if (event.type === 'request') return event.hasFault && isOfOrder(event);
    const concernsOrder = isOfOrder(event) || (orderOfEvent(event) === undefined && index > firstOfOrder);
    return event.type === 'note' && event.kind === 'fault' && concernsOrder;
  });
  return faults.filter((_, index) => index === 0 || index > faults.length - MAX_FAULTS_SHOWN);
}

/** Returns those events that help to understand what has happened to the order. Without an order, all orders count. */
function eventsThatMatter(
  events: readonly TraceEvent[],
  order: Order | undefined,
  trace: Trace,
): readonly TraceEvent[] {
  const isOfOrder = (event: TraceEvent): boolean => order === undefined || orderOfEvent(event) === order;
  const firstOfOrder = events.findIndex(isOfOrder);
  return events.filter((event, index) => {
    /** A note without an order, such as a kill, matters once the order exists. */
    if (event.type === 'note') return isOfOrder(event) || (event.order === undefined && index > firstOfOrder);
    if (!isOfOrder(event) || isRedundantTry(event.called, trace)) return false;
    /** The response implies the call, so the start of a call matters only if calls overlap. */
    if (event.type === 'call') return overlapsAnother(event.called, events);
    /** A request of the kind `message` has met no fault, and has changed nothing. */
    return event.type === 'response' || event.kind !== 'message';
  });
}
