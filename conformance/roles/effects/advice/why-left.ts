/** Why an effect or a hold is left although the program said that nothing is. */
import { type CallEvent, CLIENT } from '../verdict/events.ts';
import { begins, type Evidence, isUnclear, replyOf, requestText, undoes } from './evidence.ts';
import { type Advice, advise } from './reasons.ts';
import { whyRepeated, whyTwice } from './why-twice.ts';

export function whyLeft(evidence: Evidence): Advice {
  const { writes, effective, service, context } = evidence;
  const last = writes.at(-1);
  const made = effective.findLast((call) => !undoes(call));
  if (last === undefined || made === undefined) return evidence.unexplained();
  if (context.isRecovered === true) return advise('left/after-recover', { call: made.label, service });
  const [, second] = effective.filter(begins);
  if (second !== undefined) {
    if (!effective.slice(0, effective.indexOf(second)).some(undoes)) return whyTwice(evidence);
    return whyRepeated(evidence, evidence.requestBefore(second)) ?? advise('left/made-again', { call: second.label });
  }
  return evidence.keyClash(last) ?? (undoes(last) ? afterUndo : withoutUndo)(evidence, last, made);
}

/** The last call was an abort or an undo. `made` is the last call that moved the effect forward. */
function afterUndo(evidence: Evidence, last: CallEvent, made: CallEvent): Advice {
  const facts = { call: last.label, reply: replyOf(last), service: evidence.service, resume: evidence.resume };
  if (isUnclear(last)) {
    const later = evidence.chanceAfter(last);
    return later === undefined
      ? advise('left/undo-unconfirmed', facts)
      : advise('left/undo-not-resumed', { ...facts, later });
  }
  if (made.fault === 'late') return advise('left/undo-overtook', facts);
  const isKnown = evidence.writes.some(({ verb, heard }) => verb === made.verb && heard === 'ok');
  if (last.failure === 'not_found') return isKnown ? advise('left/undo-not-found', facts) : advise('left/unclear', {});
  if (made.verb === 'commit' && !isKnown) return advise('left/abort-after-commit', facts);
  return evidence.interference() ?? advise('left/undo-ineffective', facts);
}

function withoutUndo(evidence: Evidence, last: CallEvent, made: CallEvent): Advice {
  const { service } = evidence;
  if (last.heard === 'ok') return afterConfirmation(evidence, last);
  const lookup = evidence.lookupBetween(last);
  if (lookup !== undefined && isUnclear(lookup)) return advise('left/lookup-failed', { lookup: lookup.label });
  if (last.verb !== made.verb)
    return advise(isUnclear(last) ? 'left/commit-unclear' : 'left/commit-refused', { service });
  if (last.heard === 'refused')
    return last.fault === 'refused'
      ? advise('left/repeat-refused', {})
      : advise('left/conflict', { reply: replyOf(last) });
  if (lookup !== undefined)
    return advise(made.fault === 'late' ? 'left/lookup-too-early' : 'left/lookup-unused', { lookup: lookup.label });
  if (evidence.isRestartedAfter(last)) return advise('left/open-at-kill', { service });
  return advise(last.heard === 'busy' ? 'left/throttled' : 'left/unclear', {});
}

/** The program knew of the effect, so the question is why it failed, and why it sent no undo. */
function afterConfirmation(evidence: Evidence, last: CallEvent): Advice {
  const { service, requests, context } = evidence;
  const reversal = requests.find((request) => undoes(request) && request.heard === 'ok');
  const failed = evidence
    .callsBetween(last)
    .filter(
      (call, index, all) =>
        call.heard !== 'ok' && !all.slice(index).some(({ label, heard }) => label === call.label && heard === 'ok'),
    );
  const other = failed.at(-1);
  const isRestarted = evidence.isRestartedAfter(last);
  if (other === undefined) {
    const answer = requests.findLast(({ from, heard }) => from === CLIENT && heard === 'refused');
    const said = answer === undefined ? context.said : `${requestText(answer)} was ${answer.reply}`;
    return (
      evidence.interference() ??
      (reversal !== undefined
        ? advise('left/undo-not-passed-on', { request: requestText(reversal), service })
        : advise(isRestarted ? 'left/failed-after-restart' : 'left/no-call-failed', { service, said }))
    );
  }
  const clash = evidence.keyClash(other);
  if (clash !== undefined) return clash;
  if (isRestarted && failed.some((call) => call.heard === 'refused' || undoes(call)))
    return advise('left/not-undone-after-restart', {});
  if (undoes(other)) return advise('left/not-undone-after-undo', { other: other.label });
  if (other.effect === last.effect) return advise('left/lookup-failed', { lookup: other.label });
  return advise(isUnclear(other) ? 'left/other-unclear' : 'left/not-undone', { other: other.label });
}
