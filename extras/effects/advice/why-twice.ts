/**
 * Explains for `diagnosis.ts` why two calls both took effect (SAGA-DOUBLE). The cause has two halves: what led to the second call ("after the restart the
 * request was sent again"), and why the service did not recognize it as a retry ("under a new idempotency key"). A call's `incarnation` changes with each
 * restart of the program, and its `otherKey` is a key that it sent in another place than the file names.
 */

import { type CallEvent, isUnclear } from '../../../conformance/harness/events/events.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { endOf, sentAt } from '../history/time.ts';
import { type Evidence, isDoOrPrepare, replyTextOf, requestText } from './evidence.ts';
import { advise, type FailureAdvice, UNEXPLAINED } from './reasons.ts';

/** `isDoubled` picks the calls that were doubled: those that begin the effect, or those that undo it. */
export function whyTwice(evidence: Evidence, isDoubled: (call: CallEvent) => boolean = isDoOrPrepare): FailureAdvice {
  const [first, second] = evidence.effectiveWrites.filter(isDoubled);
  if (first === undefined || second === undefined) return UNEXPLAINED;
  if (evidence.isFaultless) return withoutFaults(evidence, first, second);

  /** A retry that the service has recognized did no harm, so the cause lies in what followed it. */
  const isHarmlessRetry = (call: CallEvent) => call.isReplay && call.label === first.label && call.outcome === 'ok';
  const when = whenSentAgain(evidence, evidence.callsBetween(first, second).findLast(isHarmlessRetry) ?? first, second);
  const placeOfKey = evidence.context.service?.key;
  if (placeOfKey === undefined) return atServiceWithoutKeys(evidence, first, second, when);
  const facts = { when, place: placeOfKey, service: evidence.service, sent: second.otherKey ?? '' };
  if (first.key === null && second.key === null)
    return advise(second.otherKey === undefined ? 'twice/no-key' : 'twice/key-elsewhere', facts);
  if (first.key === null || second.key === null) return advise('twice/key-dropped', facts);
  return advise(first.key === second.key ? 'twice/same-key' : 'twice/new-key', facts);
}

/** Without a fault, the program may have retried because it did not understand the mock, or the client because it got no outcome. */
function withoutFaults(evidence: Evidence, first: CallEvent, second: CallEvent): FailureAdvice {
  const firstRequest = evidence.requestBefore(first);
  const isInOneRequest = firstRequest === evidence.requestBefore(second);
  const isRetryOfProgram = isInOneRequest && first.label === second.label && first.key === second.key;
  if (isRetryOfProgram && first.text !== undefined)
    return advise('twice/mock-answer', { call: second.label, reply: replyTextOf(first), text: excerpt(first.text) });
  const isRetryOfClient = !isInOneRequest && firstRequest !== undefined && isUnclear(firstRequest);
  if (isRetryOfClient)
    return advise('twice/no-fault-unclear', { request: requestText(firstRequest), reply: replyTextOf(firstRequest) });
  return advise('twice/no-fault', { call: second.label, reply: replyTextOf(first) });
}

function whenSentAgain(evidence: Evidence, first: CallEvent, second: CallEvent): string {
  const again = `${second.label} was sent again`;
  if (second.phase === 'recover') return `during "recover" ${again}`;
  if (first.incarnation !== second.incarnation)
    return `after the restart the ${isDoOrPrepare(first) ? 'request' : first.verb} was sent again`;
  if (second.phase === 'background') return `later, in the background, ${again}`;
  if (first.outcome !== 'ok') return `after a try without a clear answer ${again}`;
  if (first.fault !== 'reply-slow' && sentAt(second) < endOf(first)) return `before it was answered ${again}`;
  const failed = evidence.callsBetween(first, second).find(({ outcome }) => outcome !== 'ok');
  if (failed !== undefined) return `it had been confirmed, and when ${failed.label} failed ${again}`;
  return first.fault === 'reply-slow' ? `after a slow reply ${again}` : `it had been confirmed, and ${again}`;
}

/** If the service takes no idempotency keys, only a lookup before the retry could have prevented the double. */
function atServiceWithoutKeys(evidence: Evidence, first: CallEvent, second: CallEvent, when: string): FailureAdvice {
  const lookup = evidence.lookupBetween(first, second);
  if (lookup === undefined)
    return advise(first.outcome === 'ok' ? 'twice/confirmed-no-keys' : 'twice/no-lookup', { when });
  if (isUnclear(lookup)) return advise('twice/lookup-failed', { when });
  if (first.fault === 'late') return advise('twice/lookup-too-early', { when });
  return advise('twice/lookup-unused', { when, lookup: lookup.label });
}
