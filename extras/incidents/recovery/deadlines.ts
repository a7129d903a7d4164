/** Deadlines that still matter: of the saga, of calls without an answer, and of inverses that are still needed. */
import type { RecoveryDeadline } from '../../../properties/results/recovery.ts';
import type { SagaRecord } from './saga-record.ts';
import type { StepOutcome } from './step-effect.ts';
import type { WorkflowRules } from './workflow-rules.ts';

export function deadlinesOf(
  saga: SagaRecord,
  steps: readonly StepOutcome[],
  workflow: WorkflowRules,
  now: number,
): readonly RecoveryDeadline[] {
  const due = (of: RecoveryDeadline['of'], at: number | undefined, owner?: string, step?: string) =>
    at === undefined ? [] : [{ of, ...(step && { step }), at, isPassed: at < now, ...(owner && { owner }) }];
  const owner = saga.details.owner ?? workflow.owner;
  const end = saga.details.deadline ?? later(saga.startedAt, workflow.deadlineMs);
  return [
    ...due('saga', end, owner),
    ...steps.flatMap((each) => {
      const { record } = each;
      const rules = workflow.steps.get(record.step);
      const team = record.owner ?? rules?.owner ?? owner;
      if (each.isUnknown) {
        const call = record.calls.at(-1);
        return due('step', record.deadline ?? later(call?.firstAt, rules?.validMs), team, record.step);
      }
      if (!NEEDS_INVERSE.includes(each.effect)) return [];
      const useful = record.reversibleUntil ?? later(record.committedAt ?? undefined, rules?.reversibleMs);
      return due('inverse', least(record.inverseDeadline, useful), team, record.step);
    }),
  ].sort((a, b) => a.at - b.at);
}

const NEEDS_INVERSE: readonly StepOutcome['effect'][] = [
  'stands',
  'partly reversed',
  'reversal unknown',
  'reversal unconfirmed',
];

const later = (from: number | undefined, ms: number | undefined): number | undefined =>
  from === undefined || ms === undefined ? undefined : from + ms;

const least = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined ? b : b === undefined ? a : Math.min(a, b);
