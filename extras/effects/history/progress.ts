/**
 * While the harness lets time pass, it must know whether the program still makes progress. The polls and heartbeats of an idle program (`isRoutine`) are no
 * progress. The scheduler takes small steps after progress, and reports hide the other events.
 *
 * A call is one of four kinds: a statement (`isStatement`), a message to a service or a broker (it has a `sort`), bytes of an unknown protocol (it
 * has an `exchange`, which is `order` if they contain the order's id, and `push` if the server sent them unasked), or else an HTTP call, such as one
 * to a provider.
 */
import {
  type CallEvent,
  callsIn,
  changesIn,
  type Event,
  isFault,
  reportsChangedRows,
} from '../../../conformance/harness/events/events.ts';
import { isCallByProgram } from './calls.ts';
import { isJobCall } from './jobs.ts';
import { hasChangedRows, hasFoundNothing } from './statements.ts';

/** Whether a provider, a database or Redis has changed something, or another service or a broker may have. */
export function isStateChange(event: Event): boolean {
  if (changesIn(event).length > 0 || (event.type === 'call' && event.exchange === 'order')) return true;
  if (event.type === 'call' && event.sort !== undefined) return event.sort !== 'read' && event.isRoutine !== true;
  const response = event.type === 'call' ? event.response : undefined;
  if (response === undefined || response.kind === 'lost') return false;
  const isOkWithoutCount = response.kind === 'ok' && response.rowCount === undefined;
  return isOkWithoutCount || reportsChangedRows(response) || (event.type === 'call' && hasChangedRows(event));
}

/** A call without a fault and without a change at a provider can show progress the first time that it comes. */
function showsProgressOnce(call: CallEvent): boolean {
  if (call.exchange !== undefined) return call.exchange === 'order' || call.exchange === 'push';
  if (call.sort !== undefined) return call.isRoutine !== true;
  if (call.isStatement !== true) return call.verb !== null;
  if (call.isRoutine === true) return hasChangedRows(call);
  return isStateChange(call) || (isJobCall(call) && !hasFoundNothing(call));
}

/** Returns the events that show progress. `knownCalls` has the calls that have shown it before, and this function adds the new ones to it. */
export function progressEventsIn(events: readonly Event[], knownCalls: Set<string>): readonly Event[] {
  return events.filter((event) => {
    if (event.type !== 'call') return event.type === 'late' || event.kind !== 'other';
    if (!isCallByProgram(event) || event.fault !== null || event.changes.length > 0) return true;
    const call = `${event.to} ${event.label} ${event.reply}`;
    if (knownCalls.has(call) || !showsProgressOnce(event)) return false;
    knownCalls.add(call);
    return true;
  });
}

/** Calls that are further apart may have a sleep between them. */
const PAUSE_MS = 50;

/** Whether background work has followed a fault, with a moment in between at which the program rested: a response, or a pause. */
export function hasWorkAfterFault(events: readonly Event[]): boolean {
  const faultIndex = events.findIndex(isFault);
  const calls = faultIndex < 0 ? [] : callsIn(progressEventsIn(events.slice(faultIndex), new Set()));
  return calls.some(({ phase, isOfWorker, clockMs = 0 }, index) => {
    const previous = calls[index - 1] ?? events[faultIndex];
    const followsRequest = previous?.type === 'call' && previous.phase !== 'background' && !previous.isOfWorker;
    return (phase === 'background' || isOfWorker) && (followsRequest || clockMs - (previous?.clockMs ?? 0) >= PAUSE_MS);
  });
}
