/** The causes that lie in an answer of the provider which was not the last word. They come before all others. */
import { changesIn } from '../history/events.ts';
import { begins, type Evidence, replyOf, undoes } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';

export function whyMisread(rule: string, evidence: Evidence): Advice | undefined {
  if (rule === 'SAGA-DOUBLE') return whyTwice(evidence);
  if (rule === 'SAGA-LEAK') return whyLeft(evidence);
  const last = evidence.writes.findLast(({ outcome }) => outcome === 'ok');
  if (rule !== 'SAGA-SUCCESS' || last?.caveat !== 'undecided' || undoes(last) || last.isPage) return undefined;
  return advise('missing/undecided', { call: last.label, reply: replyOf(last) });
}

function whyTwice(evidence: Evidence): Advice | undefined {
  const [first, second] = evidence.effective.filter(begins);
  if (first === undefined || second === undefined) return undefined;
  const lookup = evidence.lookupBetween(first, second);
  const facts = { call: second.label, service: evidence.service, lookup: lookup?.label ?? '' };
  if (lookup?.caveat === 'stale') return advise('twice/search-lags', facts);
  if (first.fault === 'key-forgotten' && first.key === second.key) return advise('twice/key-forgotten', facts);
  if (first.incarnation !== second.incarnation && first.fault !== 'error-stored') return undefined;
  const between = evidence.callsBetween(first, second);
  /** A program that never keeps its key has a simpler fault. */
  const isKeyKept = first.incarnation === second.incarnation || between.some(({ key }) => key === first.key);
  if (first.failure === 'internal' && isKeyKept) return advise('twice/new-key-after-error', facts);
  if (between.some(({ failure }) => failure === 'key_in_use')) return advise('twice/new-key-when-busy', facts);
  return first.fault === 'pending' ? advise('twice/undecided', facts) : undefined;
}

function whyLeft(evidence: Evidence): Advice | undefined {
  const last = evidence.writes.at(-1);
  if (last === undefined) return undefined;
  const facts = { call: last.label, reply: replyOf(last), service: evidence.service, said: evidence.context.said };
  if (last.failure === 'key_in_use') return advise('left/key-busy', facts);
  if (!undoes(last)) return last.fault === 'pending' ? advise('left/undecided', facts) : undefined;
  if (last.caveat === 'undecided') return advise('left/undo-failed-later', facts);
  if (last.failure === 'wrong_amount') return advise('left/undo-wrong-amount', facts);
  if (last.failure === 'wrong_state' && evidence.writes.some(({ fault }) => fault === 'pending'))
    return advise('left/undecided', {
      ...facts,
      call: evidence.writes.find(({ fault }) => fault === 'pending')?.label ?? '',
    });
  const changes = evidence.context.events.flatMap(changesIn);
  const [part, given] = [changes.at(-1), changes.findLast(({ isPart }) => isPart !== true)];
  if (part?.isPart !== true || last.outcome !== 'ok') return undefined;
  return advise('left/undo-in-part', { ...facts, amount: part.amount ?? 0, taken: given?.amount ?? 0 });
}
