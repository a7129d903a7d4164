/**
 * A *trace* is the part of the history that a report is about, and a *note* in it is something that the case has done, such as a kill. This file chooses the
 * few events of a trace that show a violation. A trace may have hundreds of calls, responses, requests and notes, and a report shows at most twelve of them at
 * first. `../trial/verdict.ts` calls this when it keeps a violation.
 */

import { type Hooks, hookFor } from '../../kit/sink/hooks.ts';
import { isDefinite } from './calls.ts';
import type { CallRecord, Order } from './facts.ts';
import { orderOfEvent, type Trace, type TraceEvent } from './trace.ts';

/** A report shows at most this many steps for one violation. */
const MAX_SHOWN = 12;
/** Of those steps, this many are kept for the faults that the order has met. */
const MAX_FAULTS_SHOWN = 4;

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
 * Chooses the few events that a report shows for a violation, and returns their indexes. The last index completes the violation. `hook` is the hook that
 * is blamed. `seenAt` is the call or the order that has shown the violation; without it, all orders count.
 *
 * The faults that the order has met are always shown. The *central* events come next: those of the blamed call and of the call that has shown the
 * violation. Any room that is left goes to the latest other events that matter for the order, such as a fault, a kill or the response to an earlier
 * call.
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
    /** A note without an order, such as a kill, matters once the order exists. One about the calls of other orders matters before that too. */
    if (event.type === 'note')
      return isOfOrder(event) || (event.order === undefined && (index > firstOfOrder || event.kind === 'message'));
    if (!isOfOrder(event) || isRedundantTry(event.called, trace)) return false;
    /** The response implies the call, so the start of a call matters only if calls overlap. */
    if (event.type === 'call') return overlapsAnother(event.called, events);
    /** A request of the kind `message` has met no fault, and has changed nothing. */
    return event.type === 'response' || event.kind !== 'message';
  });
}
