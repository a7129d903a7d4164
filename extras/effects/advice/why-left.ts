/**
 * Explains for `diagnosis.ts` why an effect or a hold is left although the program said that nothing is (SAGA-LEAK). The last call for the effect tells most:
 * either it was an undo that did not go through, or the program has stopped without any undo. A call `isUnclear` if its response does not say whether it took
 * effect.
 *
 * A call's `failure` is the reason for which the mock has refused it, and the outcome `busy` means "not now", as a 429 does. `isRecovered` says that the
 * expectation comes from the program's own list after its `recover` command.
 */
import { type CallEvent, isUnclear } from '../../../conformance/harness/events/events.ts';
import { type Evidence, isAbortOrUndo, isDoOrPrepare, replyTextOf } from './evidence.ts';
import { advise, type FailureAdvice, UNEXPLAINED } from './reasons.ts';
import { whyTwice } from './why-twice.ts';

export function whyLeftOver(evidence: Evidence): FailureAdvice {
  const { writes, effectiveWrites: effective, service, context } = evidence;
  const last = writes.at(-1);
  const made = effective.findLast((call) => !isAbortOrUndo(call));
  if (last === undefined || made === undefined) return UNEXPLAINED;
  if (context.isRecovered === true) return advise('left/after-recover', { call: made.label, service });

  /** If the effect was made twice before any undo, what is left is the duplicate. */
  const [, second] = effective.filter(isDoOrPrepare);
  if (second !== undefined) {
    const wasFirstUndone = effective.slice(0, effective.indexOf(second)).some(isAbortOrUndo);
    return wasFirstUndone ? UNEXPLAINED : whyTwice(evidence);
  }

  const clash = evidence.adviceOnReusedKey(last);
  if (clash !== undefined) return clash;
  if (isAbortOrUndo(last)) return afterUndo(evidence, last, made);
  return last.outcome === 'ok' ? afterSuccess(evidence, last) : afterError(evidence, last, made);
}

/** The last call was an abort or an undo. `made` is the last call that held or applied the effect. */
function afterUndo(evidence: Evidence, undo: CallEvent, made: CallEvent): FailureAdvice {
  const facts = {
    call: undo.label,
    reply: replyTextOf(undo),
    service: evidence.service,
    resume: evidence.safeRetryText,
  };
  const { service, said } = evidence.context;
  const hadNoEffect = undo.changes.length === 0;
  /** Cancelling an A2A task need not revert what the task has done, so the usual fix, to repeat the undo, would not help. */
  if (service?.preset === 'a2a' && hadNoEffect && undo.failure !== 'not_found')
    return advise('left/task-canceled', { ...facts, said });
  if (isUnclear(undo) && hadNoEffect) {
    const later = evidence.restartOrRetryAfter(undo);
    return later === undefined
      ? advise('left/undo-unconfirmed', facts)
      : advise('left/undo-not-resumed', { ...facts, later });
  }
  /** "Not found" shows a wrong id only if the effect was not made late, and a successful response had told the program its id. */
  const wasMadeAtOnce = made.changes.length > 0;
  const wasIdReturned = evidence.writes.some(({ verb, outcome }) => verb === made.verb && outcome === 'ok');
  const hasUsedWrongId = undo.failure === 'not_found' && wasMadeAtOnce && wasIdReturned;
  return hasUsedWrongId ? advise('left/undo-not-found', facts) : UNEXPLAINED;
}

/** The last call for this effect has succeeded. The program may have given up because its next step, for another effect, was refused. */
function afterSuccess(evidence: Evidence, last: CallEvent): FailureAdvice {
  const laterStep = evidence.callsBetween(last).findLast(({ isStatement }) => isStatement !== true);
  const clash = evidence.adviceOnReusedKey(laterStep);
  if (clash !== undefined) return clash;
  const isRefused = laterStep?.outcome === 'refused' && isDoOrPrepare(laterStep) && !evidence.isRestartedAfter(last);
  return isRefused ? advise('left/not-undone', { call: last.label, other: laterStep.label }) : UNEXPLAINED;
}

/** The last call for this effect got an error or no response, and no undo followed. */
function afterError(evidence: Evidence, last: CallEvent, made: CallEvent): FailureAdvice {
  const facts = { call: last.label, reply: replyTextOf(last), service: evidence.service, said: evidence.context.said };
  if (last.verb !== made.verb) {
    const isRefusedCommit = last.verb === 'commit' && !isUnclear(last);
    return isRefusedCommit ? advise('left/commit-refused', facts) : UNEXPLAINED;
  }
  if (made.outcome === 'ok') return UNEXPLAINED;

  /** From here on, a try has taken effect without the program being told, and `last` is that try or a retry of it. */
  const lookup = evidence.lookupBetween(last);
  if (lookup !== undefined)
    return isUnclear(lookup) ? advise('left/lookup-failed', { ...facts, lookup: lookup.label }) : UNEXPLAINED;
  if (last.outcome === 'refused')
    return advise(last.failure === 'declined' ? 'left/repeat-refused' : 'left/conflict', facts);
  if (evidence.isRestartedAfter(last)) return UNEXPLAINED;
  return advise(last.outcome === 'busy' ? 'left/throttled' : 'left/unclear', facts);
}
