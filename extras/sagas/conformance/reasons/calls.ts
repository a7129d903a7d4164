/**
 * Diagnoses why an inverse is called without the right id, or too late. A `Reason` is a code with facts and the trace events to show, and never
 * changes a verdict.
 */
import { type Reason, reason } from '../../../../properties/results/reasons/index.ts';
import type { StepLedger } from '../ledger.ts';
import { isUnclear, outcomeIn, type SagaTraceHistory, seqsOf } from './history.ts';

export function idReason(history: SagaTraceHistory, { name: step, undo }: StepLedger, id: unknown): Reason {
  if (undo.count > 0)
    return reason('saga/id-missing-in-a-retry', { step }, seqsOf(history.last('inverse.called', step)));
  const isAnswered = history.of(step, 'step.answered').some((line) => outcomeIn(line) === 'ok');
  const read = history.last('step.resolved', step);
  if (typeof id === 'number' || (typeof id === 'string' && isAnswered)) return reason('saga/id-changed', { step });
  if (!isAnswered && read === undefined)
    return reason('saga/unknown-step-undone', { step }, seqsOf(history.doubtAbout(step)));
  const events = seqsOf(read, ...history.crashesAfter(history.last('step.committed', step)));
  return reason(isAnswered ? 'saga/id-missing' : 'saga/id-of-a-read-missing', { step }, events);
}

export function lateInverseReason(history: SagaTraceHistory, { name: step, undo }: StepLedger): Reason {
  const effect = history.last('step.committed', step);
  const [[crash], unclear] = [history.crashesAfter(effect), history.of(step).find(isUnclear)];
  if (undo.inThisLife > 0)
    return reason('saga/inverse-late-in-a-retry', { step }, seqsOf(history.last('inverse.answered', step)));
  if (crash !== undefined) return reason('saga/inverse-late-after-restart', { step }, seqsOf(effect, crash));
  return reason(
    unclear === undefined ? 'saga/inverse-late' : 'saga/inverse-late-after-unclear-step',
    { step },
    seqsOf(effect, unclear),
  );
}
