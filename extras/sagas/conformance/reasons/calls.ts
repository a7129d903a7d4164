/**
 * Diagnoses why an inverse is called without the right id, or too late. A `Reason` is a code with facts and the trace events to show, and never
 * changes a verdict.
 */
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { StepLedger } from '../ledger.ts';
import { leavesOutcomeUnknown, outcomeIn, type SagaTraceHistory, traceIndexesOf } from './history.ts';

export function diagnoseWrongEffectId(
  history: SagaTraceHistory,
  { name: step, undo }: StepLedger,
  id: unknown,
): Reason {
  if (undo.count > 0)
    return reason('saga/id-missing-in-a-retry', { step }, traceIndexesOf(history.last('inverse.called', step)));
  const isAnswered = history.linesOfStep(step, 'step.answered').some((line) => outcomeIn(line) === 'ok');
  const read = history.last('step.resolved', step);
  if (typeof id === 'number' || (typeof id === 'string' && isAnswered)) return reason('saga/id-changed', { step });
  if (!isAnswered && read === undefined)
    return reason('saga/unknown-step-undone', { step }, traceIndexesOf(history.unresolvedPostOf(step)));
  const events = traceIndexesOf(read, ...history.crashesAfter(history.last('step.committed', step)));
  return reason(isAnswered ? 'saga/id-missing' : 'saga/id-of-a-read-missing', { step }, events);
}

export function diagnoseLateInverse(history: SagaTraceHistory, { name: step, undo }: StepLedger): Reason {
  const effect = history.last('step.committed', step);
  const [[crash], unclear] = [history.crashesAfter(effect), history.linesOfStep(step).find(leavesOutcomeUnknown)];
  if (undo.countSinceRestart > 0)
    return reason('saga/inverse-late-in-a-retry', { step }, traceIndexesOf(history.last('inverse.answered', step)));
  if (crash !== undefined) return reason('saga/inverse-late-after-restart', { step }, traceIndexesOf(effect, crash));
  return reason(
    unclear === undefined ? 'saga/inverse-late' : 'saga/inverse-late-after-unclear-step',
    { step },
    traceIndexesOf(effect, unclear),
  );
}
