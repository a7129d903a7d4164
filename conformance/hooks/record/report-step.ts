/** A step of a report is an event of the trace, or a statement. */
import type { CallRecord } from './facts.ts';
import type { StatementStep } from './statement-steps.ts';
import type { TraceEvent } from './trace.ts';

export type ReportStep = TraceEvent | StatementStep;

export const isStatement = (step: ReportStep): step is StatementStep => step.type === 'statement';

export function callOfStep(step: ReportStep): CallRecord | undefined {
  if (step.type === 'note') return undefined;
  return step.type === 'statement' ? step.owned.called : step.called;
}
