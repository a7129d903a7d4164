/** What the worker's calls show of the retries that may still come. */
import { faultNamed } from '../../harness/search/faults.ts';
import { type CallEvent, callsIn, type Event, isUnclear } from '../history/events.ts';
import { isTellingProviderCall } from '../history/jobs.ts';

export const providerCallsOfWorker = (events: readonly Event[]): readonly CallEvent[] =>
  callsIn(events).filter((call) => call.worker !== undefined && isTellingProviderCall(call));

/** Whether the worker's last call has met an outage. */
export function isInOutage(events: readonly Event[]): boolean {
  const fault = providerCallsOfWorker(events).at(-1)?.fault ?? null;
  return fault !== null && faultNamed(fault).lasts === true;
}

/** Whether the worker may yet try a call or a job again, and so make an effect at a provider twice. */
export const mayRetry = (events: readonly Event[]): boolean =>
  hasUnclearProviderCall(events) || hasUnclearStatementAfterProviderCalls(events);

/**
 * Whether the worker's last call about some effect had no clear response. A job that is tried again repeats its earlier calls
 * first, so a clear response about another effect does not show that the retry is over.
 */
function hasUnclearProviderCall(events: readonly Event[]): boolean {
  const calls = providerCallsOfWorker(events);
  const isLastOfItsEffect = (call: CallEvent, index: number) =>
    calls.slice(index + 1).every((later) => call.effect !== null && later.effect !== call.effect);
  return calls.some((call, index) => isUnclear(call) && isLastOfItsEffect(call, index));
}

/** A job that fails at a statement is done again from its start, with the calls that it has made already. */
function hasUnclearStatementAfterProviderCalls(events: readonly Event[]): boolean {
  const lastProviderCall = providerCallsOfWorker(events).at(-1);
  if (lastProviderCall === undefined) return false;
  const laterCalls = callsIn(events.slice(events.indexOf(lastProviderCall) + 1));
  return laterCalls.some(
    (call) => call.worker !== undefined && call.isStatement && call.fault !== null && isUnclear(call),
  );
}
