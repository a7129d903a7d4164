/**
 * Explains for `diagnosis.ts` why an effect is missing although the program reported success (SAGA-SUCCESS), and why one was undone that never happened
 * (SAGA-PHANTOM). Each function chooses a code of `causes.ts`, or returns `UNEXPLAINED`. A call `isUnclear` if its response does not say whether it took
 * effect, and `isReplay` if it got the response that the provider had stored under its key.
 */

import { type CallEvent, isUnclear } from '../../../conformance/harness/events/events.ts';
import { endOf, sentAt } from '../history/time.ts';
import { type Evidence, isAbortOrUndo, isDoOrPrepare, replyTextOf } from './evidence.ts';
import { advise, type FailureAdvice, UNEXPLAINED } from './reasons.ts';

export function whyMissing(evidence: Evidence): FailureAdvice {
  const undo = evidence.effectiveWrites.find(isAbortOrUndo);
  return undo === undefined ? whyNeverMade(evidence) : whySuccessAfterUndo(evidence, undo);
}

/** The program has made the effect, has undone it, and has reported success all the same. */
function whySuccessAfterUndo(evidence: Evidence, undo: CallEvent): FailureAdvice {
  const { writes, context } = evidence;
  const hasGotStoredSuccess = writes.slice(writes.indexOf(undo)).some((call) => call.isReplay && isDoOrPrepare(call));
  if (hasGotStoredSuccess) return advise('missing/stored-success', {});
  const isRestartedScript = context.client === undefined && evidence.isRestartedAfter(undo);
  return isRestartedScript ? advise('missing/undone', { call: undo.label, said: context.said }) : UNEXPLAINED;
}

/** The last call that should have made the effect has failed, and the program has ignored that, or has forgotten it. */
function whyNeverMade(evidence: Evidence): FailureAdvice {
  const { writes, effectiveWrites: effective, safeRetryText: resume, context } = evidence;
  const last = writes.findLast((call) => !isAbortOrUndo(call));
  const clash = evidence.adviceOnReusedKey(last);
  if (clash !== undefined) return clash;
  if (last === undefined || last.outcome === 'ok') return UNEXPLAINED;
  const hasSomeTryTakenEffect = effective.some(({ verb, outcome }) => verb === last.verb && outcome !== 'refused');
  if (hasSomeTryTakenEffect) return UNEXPLAINED;

  const later = evidence.restartOrRetryAfter(last);
  const facts = { call: last.label, reply: replyTextOf(last), later: later ?? '', resume, said: context.said };
  if (isUnclear(last)) return advise(later === undefined ? 'missing/unclear' : 'missing/not-resumed', facts);
  if (later !== undefined) return advise('missing/refusal-forgotten', facts);
  if (writes.some((call) => isDeclinedAfterSuccess(call, evidence)))
    return advise('missing/refused-later', { ...facts, service: evidence.service });
  return advise('missing/refused', facts);
}

/** Whether the server had already reported success when it made the call, so that it could not pass the refusal on to its client. */
function isDeclinedAfterSuccess(call: CallEvent, evidence: Evidence): boolean {
  const request = evidence.requestBefore(call);
  const hasReportedSuccess = request?.outcome === 'ok' && endOf(request) < sentAt(call);
  return call.fault === 'refused' && hasReportedSuccess && evidence.context.wasPending !== true;
}

export function whyPhantom({ writes }: Evidence): FailureAdvice {
  const last = writes.findLast(isDoOrPrepare);
  if (last !== undefined && isUnclear(last)) return advise('phantom/unclear', { call: last.label });
  return advise('phantom/never-done', { fate: last === undefined ? 'was never sent' : `was ${replyTextOf(last)}` });
}
