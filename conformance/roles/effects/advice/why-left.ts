/** Why an effect or a hold is left although the program said that nothing is, if an answer of its provider explains that. */
import type { CallEvent } from '../history/events.ts';
import { isUnclear } from '../history/events.ts';
import { begins, type Evidence, replyOf, undoes } from './evidence.ts';
import { type Advice, advise, UNEXPLAINED } from './reasons.ts';
import { whyTwice } from './why-twice.ts';

export function whyLeft(evidence: Evidence): Advice {
  const { writes, effective, service, context } = evidence;
  const last = writes.at(-1);
  const made = effective.findLast((call) => !undoes(call));
  if (last === undefined || made === undefined) return UNEXPLAINED;
  if (context.isRecovered === true) return advise('left/after-recover', { call: made.label, service });
  const [, second] = effective.filter(begins);
  if (second !== undefined)
    return effective.slice(0, effective.indexOf(second)).some(undoes) ? UNEXPLAINED : whyTwice(evidence);
  return evidence.keyClash(last) ?? (undoes(last) ? afterUndo : withoutUndo)(evidence, last, made);
}

/** The last call was an abort or an undo. `made` is the last call that moved the effect forward. */
function afterUndo(evidence: Evidence, last: CallEvent, made: CallEvent): Advice {
  const facts = { call: last.label, reply: replyOf(last), service: evidence.service, resume: evidence.resume };
  const { service, said } = evidence.context;
  /** To repeat a cancel until it is confirmed would not help. */
  if (service?.preset === 'a2a' && last.changes.length === 0 && last.failure !== 'not_found')
    return advise('left/task-canceled', { ...facts, said });
  if (isUnclear(last) && last.changes.length === 0) {
    const later = evidence.chanceAfter(last);
    return later === undefined
      ? advise('left/undo-unconfirmed', facts)
      : advise('left/undo-not-resumed', { ...facts, later });
  }
  if (last.failure !== 'not_found' || made.changes.length === 0) return UNEXPLAINED;
  const isKnown = evidence.writes.some(({ verb, outcome }) => verb === made.verb && outcome === 'ok');
  return isKnown ? advise('left/undo-not-found', facts) : UNEXPLAINED;
}

function withoutUndo(evidence: Evidence, last: CallEvent, made: CallEvent): Advice {
  const facts = { call: last.label, reply: replyOf(last), service: evidence.service, said: evidence.context.said };
  if (last.outcome === 'ok') {
    const other = evidence.callsBetween(last).findLast(({ isStatement }) => isStatement !== true);
    const isRefused = other?.outcome === 'refused' && begins(other) && !evidence.isRestartedAfter(last);
    return (
      evidence.keyClash(other) ??
      (isRefused ? advise('left/not-undone', { ...facts, other: other.label }) : UNEXPLAINED)
    );
  }
  if (last.verb !== made.verb)
    return last.verb === 'commit' && !isUnclear(last) ? advise('left/commit-refused', facts) : UNEXPLAINED;
  if (made.outcome === 'ok') return UNEXPLAINED;
  const lookup = evidence.lookupBetween(last);
  if (lookup !== undefined)
    return isUnclear(lookup) ? advise('left/lookup-failed', { ...facts, lookup: lookup.label }) : UNEXPLAINED;
  if (last.outcome === 'refused')
    return advise(last.failure === 'declined' ? 'left/repeat-refused' : 'left/conflict', facts);
  if (evidence.isRestartedAfter(last)) return UNEXPLAINED;
  return advise(last.outcome === 'busy' ? 'left/throttled' : 'left/unclear', facts);
}
