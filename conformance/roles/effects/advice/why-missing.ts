/** Why an effect is missing although the program reported success, and why one was undone that never happened. */
import { begins, type Evidence, isUnclear, replyOf, undoes } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';

export function whyMissing(evidence: Evidence): Advice {
  const { writes, effective, service, context } = evidence;
  if (context.isRecovered === true) return advise('missing/after-recover', { service });
  const undo = effective.find(undoes);
  if (undo !== undefined) {
    const isStored = writes.slice(writes.indexOf(undo)).some((call) => call.isReplay && begins(call));
    return (
      evidence.interference() ?? advise(isStored ? 'missing/stored-success' : 'missing/undone', { call: undo.label })
    );
  }
  const last = writes.findLast((call) => !undoes(call));
  const clash = evidence.keyClash(last);
  if (clash !== undefined) return clash;
  if (last === undefined || last.heard === 'ok') return whyUnsent(evidence, last === undefined ? 'request' : 'commit');
  const later = evidence.chanceAfter(last);
  const facts = { call: last.label, reply: replyOf(last), later: later ?? '', resume: evidence.resume };
  if (isUnclear(last)) return advise(later === undefined ? 'missing/unclear' : 'missing/not-resumed', facts);
  return advise(later === undefined ? 'missing/refused' : 'missing/refusal-forgotten', facts);
}

function whyUnsent(evidence: Evidence, verb: string): Advice {
  const { requests, service } = evidence;
  const other = evidence.callsBetween(requests[0]).findLast(({ heard }) => heard !== 'ok');
  const later = evidence.chanceAfter(other ?? requests[0]);
  if (later !== undefined) return advise('missing/skipped', { verb, later });
  if (other !== undefined) return advise('missing/skipped-after-error', { verb, other: other.label });
  return evidence.interference() ?? advise('missing/never-sent', { verb, service });
}

export function whyPhantom({ writes }: Evidence): Advice {
  const last = writes.findLast(begins);
  if (last !== undefined && isUnclear(last)) return advise('phantom/unclear', {});
  return advise('phantom/never-done', { fate: last === undefined ? 'was never sent' : `was ${replyOf(last)}` });
}
