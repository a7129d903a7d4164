/**
 * This file lists the deadlines of a saga that still matter, the earliest first. They are the deadline of the saga itself, those of calls
 * whose outcome is unknown, and those for the inverses of effects that remain. A time in the journal overrides one that is computed from
 * the workflow.
 */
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
  const deadlineIfKnown = (of: RecoveryDeadline['of'], at: number | undefined, owner?: string, step?: string) =>
    at === undefined ? [] : [{ of, ...(step && { step }), at, isPassed: at < now, ...(owner && { owner }) }];
  const owner = saga.details.owner ?? workflow.owner;
  const end = saga.details.deadline ?? timeAfter(saga.startedAt, workflow.deadlineMs);
  return [
    ...deadlineIfKnown('saga', end, owner),
    ...steps.flatMap((each) => {
      const { record } = each;
      const rules = workflow.steps.get(record.step);
      const stepOwner = record.owner ?? rules?.owner ?? owner;
      if (each.isUnknown) {
        const call = record.calls.at(-1);
        return deadlineIfKnown(
          'step',
          record.deadline ?? timeAfter(call?.firstAt, rules?.validMs),
          stepOwner,
          record.step,
        );
      }
      if (!NEEDS_INVERSE.includes(each.effect)) return [];
      const reversibleEnd = record.reversibleUntil ?? timeAfter(record.committedAt ?? undefined, rules?.reversibleMs);
      return deadlineIfKnown('inverse', earlierOf(record.inverseDeadline, reversibleEnd), stepOwner, record.step);
    }),
  ].sort((a, b) => a.at - b.at);
}

const NEEDS_INVERSE: readonly StepOutcome['effect'][] = [
  'stands',
  'partly reversed',
  'reversal unknown',
  'reversal unconfirmed',
];

const timeAfter = (from: number | undefined, ms: number | undefined): number | undefined =>
  from === undefined || ms === undefined ? undefined : from + ms;

const earlierOf = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined ? b : b === undefined ? a : Math.min(a, b);
