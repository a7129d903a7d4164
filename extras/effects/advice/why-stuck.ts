/**
 * Explains for `diagnosis.ts` why a program came to no outcome (EFFECT-ENDS): a lock in Redis that never expires turned it away, it hung, it made calls without
 * end, or it reported no outcome in any restart. `causes.ts` has the text of each code.
 */
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, CLIENT, callsIn, type Event, isUnclear } from '../../../conformance/harness/events/events.ts';
import { isCallByProgram, isRestart, lastCallIfBlockedByLock } from '../history/calls.ts';
import type { ExceededRunLimit } from '../history/history.ts';
import { adviceOnReusedKeyIn, replyTextOf, requestText } from './evidence.ts';
import { faultText } from './failure-context.ts';
import { advise, type FailureAdvice } from './reasons.ts';

/** `limit` is the limit at which the harness ended the run, if it did. `said` tells how the last start of a script has ended. */
export function whyStuck(
  events: readonly Event[],
  { limits }: Spec,
  limit: ExceededRunLimit | undefined,
  said = '',
): FailureAdvice {
  const lockedOut = lastCallIfBlockedByLock(events);
  if (lockedOut !== undefined) return advise('redis/lock-left', { statement: lockedOut.label });

  const calls = callsIn(events).filter(isCallByProgram);
  const last = calls.at(-1);
  const lastRestart = events.findLastIndex(isRestart);
  const isSilentSinceRestart = lastRestart >= 0 && (last === undefined || events.indexOf(last) < lastRestart);
  const triesOfLast = calls.filter(({ label }) => label === last?.label).length;
  const keepsRetryingRefusal = last?.outcome === 'refused' && triesOfLast > 2 && !isSilentSinceRestart;
  if (keepsRetryingRefusal) {
    const end = limit?.kind === 'calls' ? `made more than ${limits.calls} calls` : 'never reported an outcome';
    return (
      adviceOnReusedKeyIn(events) ?? advise('ends/refusal-retried', { call: last.label, reply: replyTextOf(last), end })
    );
  }

  /** Without a limit, the script has exited each time, and its restarts are used up. */
  if (limit === undefined)
    return advise(isSilentSinceRestart ? 'ends/silent-restarts' : 'ends/restarts', { ...limits, said });
  if (limit.kind === 'calls') return advise('ends/many-calls', { ...limits, call: last?.label ?? 'unnamed' });
  if (isSilentSinceRestart) return advise('ends/hang-after-restart', {});
  return whyHanging(events, last) ?? advise('ends/hang', { what: limit.what, ms: limits.runMs });
}

/** Finds a program that hangs at a call that got a fault, or that makes no call at all for a request that follows a failed one. */
function whyHanging(events: readonly Event[], lastCall: CallEvent | undefined): FailureAdvice | undefined {
  const requests = callsIn(events).filter(({ from }) => from === CLIENT);
  const [previousRequest, request] = [requests.at(-2), requests.at(-1)];
  const isCallAfterRequest =
    lastCall !== undefined && (request === undefined || events.indexOf(request) < events.indexOf(lastCall));
  if (isCallAfterRequest && lastCall.fault !== null)
    return advise('ends/hang-at-call', { call: lastCall.label, fault: faultText(lastCall) });
  if (!isCallAfterRequest && previousRequest !== undefined && isUnclear(previousRequest))
    return advise('ends/hang-after-error', { request: requestText(request) });
  return undefined;
}
