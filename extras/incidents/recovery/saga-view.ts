/**
 * `sagaView` puts together what an operator sees of one saga. From the saga's record it derives the outcome of each step, whether the end
 * is proven, the deadlines, the needs and the commands, in that order. `recovery.ts` calls it for each saga. The result is printed by
 * `--json`, so its keys are a released format.
 */
import type { RecoverySaga, RecoveryStep } from '../../../properties/results/recovery.ts';
import type { KeyedCall } from './calls.ts';
import { commandsOf } from './commands.ts';
import { deadlinesOf } from './deadlines.ts';
import { needsOf } from './needs.ts';
import { proofOf } from './proof.ts';
import type { SagaRecord } from './saga-record.ts';
import { mayHaveEffectLeft, outcomesOf, type StepOutcome } from './step-effect.ts';
import { NO_WORKFLOW, type WorkflowRules } from './workflow-rules.ts';

/** The view depends on these values, besides the entries of the saga. */
export interface Viewpoint {
  readonly now: number;
  /** An orchestrator that has written nothing for longer than this counts as silent. */
  readonly patienceMs: number;
  readonly workflow: WorkflowRules;
  /** No entry that may be about the saga is missing. */
  readonly hasAllEntries: boolean;
}

export function sagaView(saga: SagaRecord, { now, patienceMs, workflow, hasAllEntries }: Viewpoint): RecoverySaga {
  const steps = outcomesOf(saga, workflow);
  const proof = proofOf(saga, steps, hasAllEntries);
  const owner = saga.escalated?.to ?? saga.details.owner ?? workflow.owner;
  const deadlines = proof.isSettled ? [] : deadlinesOf(saga, steps, workflow, now);
  const isOrchestratorActive = !saga.endsWithNothingInFlight && now - saga.lastAt <= patienceMs;
  const needs = proof.isSettled
    ? []
    : needsOf({ saga, steps, proof, deadlines, owner, hasAllEntries, isOrchestratorActive });
  const { businessKey, initiator, riskTier } = saga.details;
  const named = saga.details.workflow ?? workflow.workflow;
  const version = saga.details.workflowVersion ?? workflow.version;
  return {
    saga: saga.saga,
    ...(businessKey && { businessKey }),
    ...(named && { workflow: named }),
    ...(version && { workflowVersion: version }),
    ...(initiator && { initiator }),
    ...(riskTier && { riskTier }),
    ...(owner && { owner }),
    hasWorkflow: workflow !== NO_WORKFLOW,
    parties: workflow.parties,
    state: proof.isSettled ? 'settled' : needs.length > 0 ? 'needs a person' : 'running',
    closedAs: saga.closed?.as ?? null,
    startedAt: saga.startedAt,
    lastAt: saga.lastAt,
    needs,
    steps: steps.map((step) => stepView(step, saga, workflow)),
    deadlines,
    commands: needs.length > 0 ? commandsOf({ saga, steps, workflow, owner, now }) : [],
  };
}

function stepView(outcome: StepOutcome, saga: SagaRecord, workflow: WorkflowRules): RecoveryStep {
  const { record, effect, isUnknown, isInverseUnknown } = outcome;
  const rules = workflow.steps.get(record.step);
  const { amount, remoteId } = record;
  const owner = record.owner ?? rules?.owner;
  const acceptance = record.acceptance ?? (effect === 'accepted' ? saga.acceptance : undefined);
  return {
    step: record.step,
    after: record.after,
    ...(rules?.provider && { provider: rules.provider }),
    ...(owner && { owner }),
    ...(amount && { amount }),
    ...(remoteId && { remoteId }),
    effect,
    /** This is the percentage of one effect that remains at most. An effect that the trace does not show counts as one. */
    left:
      effect === 'none' || effect === 'reversed'
        ? 0
        : Math.max(0, 100 * Math.max(1, record.realEffectCount) - record.reversedPercent),
    isUnresolved: effect !== 'accepted' && (isUnknown || isInverseUnknown),
    forward: record.calls.map(callView),
    inverse: record.inverses.map(callView),
    checks: record.checks,
    ...(outcome.requiredProofs.length > 0 && {
      closures: outcome.requiredProofs.map((closure) => ({ closure, at: record.proved.get(closure) ?? null })),
    }),
    remains: mayHaveEffectLeft(outcome) || effect === 'reversed' ? (rules?.remains ?? []) : [],
    ...(acceptance && { acceptance }),
  };
}

const callView = ({ is, hasFailed: _, refusals: __, ...call }: KeyedCall): RecoveryStep['forward'][number] => ({
  ...call,
  outcome: is === 'done' || is === 'not done' ? is : 'no answer',
});
