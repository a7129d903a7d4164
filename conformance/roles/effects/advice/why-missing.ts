/** Why an effect is missing although the program reported success, and why one was undone that never happened. */

import { isUnclear } from '../history/events.ts';
import { begins, type Evidence, replyOf, undoes } from './evidence.ts';
import { type Advice, advise, UNEXPLAINED } from './reasons.ts';

export function whyMissing(evidence: Evidence): Advice {
  const { writes, effective, context } = evidence;
  const undo = effective.find(undoes);
  if (undo !== undefined) {
    const isStored = writes.slice(writes.indexOf(undo)).some((call) => call.isReplay && begins(call));
    if (isStored) return advise('missing/stored-success', {});
    const isResumed = context.client === undefined && evidence.isRestartedAfter(undo);
    return isResumed ? advise('missing/undone', { call: undo.label, said: context.said }) : UNEXPLAINED;
  }
  const last = writes.findLast((call) => !undoes(call));
  const clash = evidence.keyClash(last);
  if (clash !== undefined) return clash;
  if (
    last === undefined ||
    last.outcome === 'ok' ||
    effective.some(({ verb, outcome }) => verb === last.verb && outcome !== 'refused')
  )
    return UNEXPLAINED;
  const later = evidence.chanceAfter(last);
  const facts = {
    call: last.label,
    reply: replyOf(last),
    later: later ?? '',
    resume: evidence.resume,
    said: context.said,
  };
  if (isUnclear(last)) return advise(later === undefined ? 'missing/unclear' : 'missing/not-resumed', facts);
  return advise(later === undefined ? 'missing/refused' : 'missing/refusal-forgotten', facts);
}

export function whyPhantom({ writes }: Evidence): Advice {
  const last = writes.findLast(begins);
  if (last !== undefined && isUnclear(last)) return advise('phantom/unclear', { call: last.label });
  return advise('phantom/never-done', { fate: last === undefined ? 'was never sent' : `was ${replyOf(last)}` });
}
