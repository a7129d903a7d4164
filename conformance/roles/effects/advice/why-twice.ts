/** Why something happened twice: what led to the second call, and why the service did not recognize it. */
import { excerpt } from '../../../../model/excerpt.ts';
import type { CallEvent } from '../history/events.ts';
import { isUnclear } from '../history/events.ts';
import { endOf, sentAt } from '../history/time.ts';
import { begins, type Evidence, replyOf, requestText } from './evidence.ts';
import { type Advice, advise, UNEXPLAINED } from './reasons.ts';

/** `isKind` says which calls did it: those that begin the effect, or those that undo it. */
export function whyTwice(evidence: Evidence, isKind: (call: CallEvent) => boolean = begins): Advice {
  const [first, second] = evidence.effective.filter(isKind);
  if (first === undefined || second === undefined) return UNEXPLAINED;
  const [before, request] = [evidence.requestBefore(first), evidence.requestBefore(second)];
  const isRetry = before === request && first.label === second.label && first.key === second.key;
  if (evidence.isFaultless && isRetry && first.text !== undefined)
    return advise('twice/mock-answer', { call: second.label, reply: replyOf(first), text: excerpt(first.text) });
  if (evidence.isFaultless)
    return before !== undefined && before !== request && isUnclear(before)
      ? advise('twice/no-fault-unclear', { request: requestText(before), reply: replyOf(before) })
      : advise('twice/no-fault', { call: second.label, reply: replyOf(first) });
  const when = whenSentAgain(evidence, first, second);
  const place = evidence.context.service?.key;
  if (place === undefined) return withoutKeys(evidence, first, second, when);
  const facts = { when, place, service: evidence.service, sent: second.otherKey ?? '' };
  if (first.key === null && second.key === null)
    return advise(second.otherKey === undefined ? 'twice/no-key' : 'twice/key-elsewhere', facts);
  if (first.key === null || second.key === null) return advise('twice/key-dropped', facts);
  return advise(first.key === second.key ? 'twice/same-key' : 'twice/new-key', facts);
}

function whenSentAgain(evidence: Evidence, first: CallEvent, second: CallEvent): string {
  const again = `${second.label} was sent again`;
  if (second.phase === 'recover') return `during "recover" ${again}`;
  if (first.incarnation !== second.incarnation)
    return `after the restart the ${begins(first) ? 'request' : first.verb} was sent again`;
  if (second.phase === 'background') return `later, in the background, ${again}`;
  if (first.outcome !== 'ok') return `after a try without a clear answer ${again}`;
  if (first.fault !== 'reply-slow' && sentAt(second) < endOf(first)) return `before it was answered ${again}`;
  const failed = evidence.callsBetween(first, second).find(({ outcome }) => outcome !== 'ok');
  if (failed !== undefined) return `it had been confirmed, and when ${failed.label} failed ${again}`;
  return first.fault === 'reply-slow' ? `after a slow reply ${again}` : `it had been confirmed, and ${again}`;
}

function withoutKeys(evidence: Evidence, first: CallEvent, second: CallEvent, when: string): Advice {
  const lookup = evidence.lookupBetween(first, second);
  if (lookup === undefined)
    return advise(first.outcome === 'ok' ? 'twice/confirmed-no-keys' : 'twice/no-lookup', { when });
  if (isUnclear(lookup)) return advise('twice/lookup-failed', { when });
  if (first.fault === 'late') return advise('twice/lookup-too-early', { when });
  return advise('twice/lookup-unused', { when, lookup: lookup.label });
}
