/** Why a program came to no outcome: it hung, made calls without end, or said nothing in any restart. */
import { faultNamed } from '../../../search/faults.ts';
import type { Spec } from '../file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  isRestart,
  isUnclear,
  lockedOutAt,
  PROGRAM,
} from '../history/events.ts';
import type { Limit } from '../history/history.ts';
import { keyClashIn, replyOf, requestText } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';

/** `said`: how the last start of a program that calls has ended. */
export function whyStuck(events: readonly Event[], { limits }: Spec, limit: Limit | undefined, said = ''): Advice {
  const calls = callsIn(events).filter(({ from }) => from === PROGRAM);
  const last = calls.at(-1);
  const lockedOut = lockedOutAt(events);
  if (lockedOut !== undefined) return advise('redis/lock-left', { statement: lockedOut.label });
  const isRepeated = last !== undefined && calls.filter(({ label }) => label === last.label).length > 2;
  const restart = events.findLastIndex(isRestart);
  const isSilent = restart >= 0 && (last === undefined || events.indexOf(last) < restart);
  if (last?.outcome === 'refused' && isRepeated && !isSilent) {
    const end = limit?.kind === 'calls' ? `made more than ${limits.calls} calls` : 'never reported an outcome';
    return keyClashIn(events) ?? advise('ends/refusal-retried', { call: last.label, reply: replyOf(last), end });
  }
  if (limit === undefined) return advise(isSilent ? 'ends/silent-restarts' : 'ends/restarts', { ...limits, said });
  if (limit.kind === 'calls') return advise('ends/many-calls', { ...limits, call: last?.label ?? 'unnamed' });
  if (isSilent) return advise('ends/hang-after-restart', {});
  return whyHanging(events, last) ?? advise('ends/hang', { what: limit.what, ms: limits.runMs });
}

function whyHanging(events: readonly Event[], last: CallEvent | undefined): Advice | undefined {
  const requests = callsIn(events).filter(({ from }) => from === CLIENT);
  const [earlier, request] = [requests.at(-2), requests.at(-1)];
  const isInRequest = last !== undefined && (request === undefined || events.indexOf(request) < events.indexOf(last));
  if (isInRequest && last.fault !== null)
    return advise('ends/hang-at-call', { call: last.label, fault: faultNamed(last.fault).text });
  if (!isInRequest && earlier !== undefined && isUnclear(earlier))
    return advise('ends/hang-after-error', { request: requestText(request) });
  return undefined;
}
