/**
 * Diagnoses why a monitor's property was violated, from what the orchestrator had last learnt about the step that it got wrong. The first pattern
 * that fits wins. The result is a `Reason`: a code that reports put into words, its facts, and the trace events to show. It never changes
 * a verdict. `completing` is the observation that completes the violation, and a code with `left` means that a step was left unsettled or not undone.
 *
 * A line's outcome is `throttled` after 429 or 503, and `busy` if its key is in use. The note `unreadable` marks a GET that has failed, and `silent` an
 * inverse without a response. `childOf` gives the step of a line. `step.resolved` is the response to a GET, and `residual.accepted` the owner's
 * acceptance of an effect. The property JRN is about the journal.
 */

import type { PropertyViolation } from '../../../../conformance/harness/runner/recorder.ts';
import { childOf, type Observation } from '../../../../model/observation.ts';
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { StepLedger } from '../ledger.ts';
import {
  callLabel,
  type DiagnosedSaga,
  isNote,
  leavesOutcomeUnknown,
  outcomeIn,
  SagaTraceHistory,
  traceIndexesOf,
} from './history.ts';

export function violationReason(
  violation: PropertyViolation,
  { history: fullHistory, ledger }: DiagnosedSaga,
): Reason | undefined {
  const place = fullHistory.lines.findIndex(({ seq }) => seq === violation.seq);
  const [history, completing] = [new SagaTraceHistory(fullHistory.lines.slice(0, place)), fullHistory.lines[place]];
  if (completing === undefined) return undefined;
  if (history.isStartedAfterItsEnd)
    return reason('saga/end-changed-after-second-start', {}, traceIndexesOf(history.lastNote('started')));
  const step = childOf(completing) ?? '';
  const steps = ledger.steps.filter(({ isSkipped, isReadOnly }) => !isSkipped && !isReadOnly);
  switch (violation.property) {
    case 'SAGA-KEY':
      return keyReason(history, completing, violation.reason);
    case 'SAGA-DOUBLE':
      return completing.type === 'step.committed' ? repeatReason(history, ledger.stepNamed(step)) : undefined;
    case 'SAGA-PHANTOM':
      return reason('saga/undone-without-effect', { step });
    case 'JRN':
      return completing.type === 'journal.lost' && history.last('crashed') !== undefined
        ? reason('saga/entry-lost-after-restart', {}, traceIndexesOf(history.last('crashed')))
        : undefined;
    case 'SAGA-SUCCESS':
      return lastReasonAmong(steps, (each) =>
        history.isEffectApplied(each.name) ? undefined : missingReason(history, each),
      );
    case 'SAGA-ORDER': {
      const later = steps.filter(({ dependencies: builtOn }) => builtOn.includes(step));
      return lastReasonAmong(later, (each) => diagnoseStepNotUndone(history, each, step));
    }
    default:
      if (completing.type === 'inverse.called')
        return reason('saga/unknown-step-undone', { step }, traceIndexesOf(history.unresolvedPostOf(step)));
      if (completing.type === 'journal.appended') return doubtReason(history, step);
      return diagnoseUnsuccessfulClose(history, steps);
  }
}

/** Diagnoses a saga that is closed without success. An unknown outcome comes first, then an applied effect, then a reversal that was not read. */
export const diagnoseUnsuccessfulClose = (
  history: SagaTraceHistory,
  steps: readonly StepLedger[],
): Reason | undefined =>
  lastReasonAmong(steps, ({ name }) => doubtReason(history, name)) ??
  lastReasonAmong(steps, (each) =>
    history.isEffectApplied(each.name) ? diagnoseStepNotUndone(history, each) : undefined,
  ) ??
  lastReasonAmong(steps, (each) => diagnoseStepNotUndone(history, each));

/** Returns the reason of the last step in the list that has one. */
const lastReasonAmong = (
  steps: readonly StepLedger[],
  reasonOf: (step: StepLedger) => Reason | undefined,
): Reason | undefined => steps.map(reasonOf).findLast((each) => each !== undefined);

/** The monitor only knows that a key has changed (`seen`). The trace shows what came between the two calls. */
function keyReason(history: SagaTraceHistory, completing: Observation, seen: Reason | undefined): Reason | undefined {
  const step = childOf(completing) ?? '';
  const earlier = history.last(completing.type, step);
  const [crash] = history.crashesAfter(earlier);
  if (seen?.code !== 'saga/new-key') return seen && { ...seen, events: traceIndexesOf(earlier, crash) };
  const [facts, answer] = [
    { call: callLabel(step, completing.type === 'inverse.called') },
    history.lastCallOrResponse(step),
  ];
  const { lastDecision } = history;
  if (earlier !== undefined && (lastDecision?.seq ?? -1) > earlier.seq)
    return reason('saga/new-key-after-decision', facts, traceIndexesOf(earlier, lastDecision));
  const start = history.lastNote('started');
  if (start !== undefined && !leavesOutcomeUnknown(answer) && outcomeIn(answer) !== 'throttled' && crash === undefined)
    return reason('saga/run-twice', {}, traceIndexesOf(earlier, start));
  if (crash !== undefined) return reason('saga/new-key-after-restart', facts, traceIndexesOf(earlier, crash));
  return reason(
    outcomeIn(answer) === 'busy' ? 'saga/new-key-when-busy' : 'saga/new-key',
    facts,
    traceIndexesOf(earlier, answer),
  );
}

/** Diagnoses a second effect of a step. */
function repeatReason(fullHistory: SagaTraceHistory, stepLedger: StepLedger | undefined): Reason | undefined {
  if (stepLedger === undefined) return undefined;
  const [step, [earlier, again]] = [stepLedger.name, fullHistory.linesOfStep(stepLedger.name, 'step.called').slice(-2)];
  const history = new SagaTraceHistory(fullHistory.lines.filter(({ seq }) => seq < (again?.seq ?? 0)));
  const [doubt, crashes] = [history.unresolvedPostOf(step), history.crashesAfter(earlier)];
  const events = traceIndexesOf(doubt, ...crashes);
  if (stepLedger.step.provider.remembers_keys) return reason('saga/repeat-after-forgetting', { call: step }, events);
  if (doubt === undefined && crashes.length === 0) return reason('saga/repeat-of-a-done-step', { step });
  if (crashes.length > 1) return reason('saga/repeat-without-keys-after-restarts', { step }, events);
  return reason(
    crashes.length > 0 ? 'saga/repeat-without-keys-after-restart' : 'saga/repeat-without-keys',
    { step },
    events,
  );
}

/** Diagnoses a step whose outcome was left unknown. Returns undefined if it is known. */
function doubtReason(history: SagaTraceHistory, step: string): Reason | undefined {
  const [doubt, last] = [history.unresolvedPostOf(step), history.lastCallOrResponse(step)];
  if (doubt === undefined) return undefined;
  const [crash] = history.crashesAfter(history.last('step.called', step));
  const events = traceIndexesOf(doubt, crash, last);
  if (last?.type === 'step.resolved') return reason('saga/left-not-found-yet', { step }, events);
  if (isNote(last, 'unreadable')) return reason('saga/left-after-failed-read', { step }, events);
  if (outcomeIn(last) === 'throttled') return reason('saga/left-after-not-now', { step }, events);
  if (crash !== undefined) return reason('saga/left-cut-off', { step }, events);
  const failure = history.lines.find((line) => line.type === 'step.answered' && line.outcome === 'failed');
  if (failure !== undefined || doubt.type === 'step.called')
    return reason('saga/left-beside-a-failure', { step }, traceIndexesOf(doubt, failure));
  const status = doubt.type === 'step.answered' ? doubt.httpStatus : undefined;
  const answer =
    status === 409 ? '"key_in_use"' : status === undefined || status === 200 ? 'a lost answer' : `a ${status}`;
  return reason('saga/left-unclear', { step, answer }, events);
}

/**
 * Diagnoses a step that was not undone. Returns undefined if it is settled, or was read as reversed. `base` is a step that it builds on, and that is
 * being undone.
 */
export function diagnoseStepNotUndone(
  history: SagaTraceHistory,
  stepLedger: StepLedger,
  base?: string,
): Reason | undefined {
  const step = stepLedger.name;
  const doubt = doubtReason(history, step);
  const [effect, inverse] = [history.last('step.committed', step), history.last('inverse.called', step)];
  if (doubt !== undefined || effect === undefined || history.last('residual.accepted', step) !== undefined)
    return doubt;
  if (inverse !== undefined) return inverseReason(history, step, inverse);
  if (!history.isEffectApplied(step)) return undefined;
  if (stepLedger.step.compensation === undefined) return reason('saga/no-inverse', { step }, traceIndexesOf(effect));
  const [accepted, crash] = [history.last('residual.accepted'), history.crashesAfter(effect).at(-1)];
  if (accepted !== undefined) return reason('saga/left-after-acceptance', { step }, traceIndexesOf(accepted));
  if (base !== undefined) return reason('saga/undone-out-of-order', { step, base }, traceIndexesOf(effect));
  return reason(
    crash === undefined ? 'saga/never-undone' : 'saga/left-after-restart',
    { step },
    traceIndexesOf(effect, crash),
  );
}

function inverseReason(history: SagaTraceHistory, step: string, inverse: Observation): Reason | undefined {
  const answer = history
    .linesOfStep(step)
    .findLast((line) => line.type === 'inverse.answered' || isNote(line, 'silent'));
  const [crash] = history.crashesAfter(answer ?? inverse);
  const reads = history.readsAfter(step, inverse);
  const read = reads.at(-1);
  const events = traceIndexesOf(answer, crash, read);
  if (answer?.type === 'inverse.answered' && answer.bounced === true)
    return reason(crash === undefined ? 'saga/bounce-ignored' : 'saga/bounce-ignored-after-restart', { step }, events);
  if (isNote(read, 'reversed') || (read?.type === 'step.resolved' && read.status === 'absent')) return undefined;
  if (['failed', 'throttled'].includes(outcomeIn(answer) ?? ''))
    return reason(crash === undefined ? 'saga/inverse-failed' : 'saga/inverse-failed-before-restart', { step }, events);
  if (crash !== undefined && (read === undefined || history.crashesAfter(read).length > 0 || isCutOff(history, read)))
    return reason('saga/inverse-unread-after-restart', { step }, events);
  if (isNote(read, 'unreadable')) return reason('saga/inverse-read-failed', { step }, events);
  if (read !== undefined) return reason('saga/inverse-read-standing', { step, reads: reads.length }, events);
  return reason(
    answer === undefined || leavesOutcomeUnknown(answer) ? 'saga/inverse-unclear' : 'saga/inverse-unread',
    { step },
    events,
  );
}

/** Says whether a response never arrived. The response to a call at which the orchestrator is killed is recorded between the crash and the restart. */
function isCutOff(history: SagaTraceHistory, answer: Observation): boolean {
  const lastRestartOrCrash = history.lines.findLast(
    ({ type, seq }) => seq < answer.seq && (type === 'crashed' || type === 'restarted'),
  );
  return lastRestartOrCrash?.type === 'crashed';
}

/** Diagnoses a saga that is closed as a success although this step's effect is not applied. */
function missingReason(history: SagaTraceHistory, { name: step }: StepLedger): Reason | undefined {
  if (history.last('step.called') === undefined) return reason('saga/no-call-arrived', {});
  const [expiry, inverse] = [
    history.linesOfStep(step).findLast((line) => isNote(line, 'expires')),
    history.last('inverse.called', step),
  ];
  if (expiry !== undefined) {
    const read = history.readsAfter(step, expiry).at(-1);
    const hasFailed = read !== undefined && isNote(read, 'unreadable') && !isCutOff(history, read);
    const events = traceIndexesOf(expiry, read, ...history.crashesAfter(expiry));
    return reason(hasFailed ? 'saga/hold-read-failed' : 'saga/hold-unread', { step }, events);
  }
  if (inverse !== undefined)
    return reason('saga/forward-after-undo', { step }, traceIndexesOf(inverse, ...history.crashesAfter(inverse)));
  if (history.last('step.called', step) === undefined)
    return reason('saga/step-not-called', { step }, traceIndexesOf(history.last('crashed')));
  const answer = history.last('step.answered', step);
  return outcomeIn(answer) === 'ok'
    ? reason('saga/key-of-another-saga', { step }, traceIndexesOf(answer))
    : doubtReason(history, step);
}
