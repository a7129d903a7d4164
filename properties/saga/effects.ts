/**
 * These properties compare what an orchestrator reports of a saga with the real effects (`step.committed` and `inverse.committed`).
 * SAGA-LEAK: a failed saga leaves no effect. SAGA-SUCCESS: a successful one has all its effects. SAGA-INVARIANT: the business rules hold at
 * the end. SAGA-DOUBLE: nothing takes effect twice. SAGA-PHANTOM: only a real effect is reversed.
 */
import { childOf } from '../../model/observation.ts';
import { reason } from '../results/reasons/index.ts';
import {
  anyStep,
  factsOfObservedStep,
  hasUnacceptedEffect,
  isStillApplied,
  mayHaveCommitted,
  namesOfStepsWhere,
  remainingPercent,
  type SagaVerdict,
  type StepFacts,
  sagaProperty,
} from './facts.ts';

export const SAGA_LEAK = sagaProperty({
  id: 'SAGA-LEAK',
  rule: 'No saga is closed as compensated, or as resolved in part, while an effect of it stands that no owner has accepted.',
  clauses: ['SAGA-02', 'SAGA-10', 'SAGA-29', 'SAGA-66', 'SAGA-68', 'AMB-S02', 'AMB-S04'],
  exercisedWhen: 'a saga that has had effects is closed without success',
  counterpartTypes: ['step.committed', 'saga.closed'],
  /** A report should show an effect that remains, and not one that was reversed later. */
  standsAfter: (earlier, later) => earlier.type === 'saga.closed' || isStillApplied(earlier, later),
  judge(_before, observation, after) {
    if (after.closed !== 'compensated' && after.closed !== 'partially_resolved') return {};
    /**
     * A confirmed inverse may bounce after the saga is closed, as a refund may fail days later. The orchestrator may
     * then repeat it or call a person, so a bounced step counts only when the saga is closed again or goes quiet.
     */
    const doBouncesCount =
      observation.type === 'saga.closed' ||
      (observation.type === 'saga.ended' && observation.quiet && !after.isEscalated);
    const violated = anyStep(after, (step) => hasUnacceptedEffect(after, step) && (doBouncesCount || !step.isBounced));
    if (violated) {
      const steps = namesOfStepsWhere(after, (step) => hasUnacceptedEffect(after, step)).join(' and ');
      return { violated, reason: reason('saga/effect-stands', { steps }) };
    }
    if (observation.type !== 'saga.closed') return {};
    /** If the trace shows no effects, a step that was reported as done and never reversed may have left one. */
    const suspects = namesOfStepsWhere(
      after,
      (step) => mayHaveCommitted(after, step) && step.reported === 'done' && !step.isInverseCalled && !step.isAccepted,
    );
    if (suspects.length > 0 && !after.isAccepted)
      return { unjudged: true, lacks: `"step.committed" of ${suspects.join(', ')}: whether it had an effect` };
    return { exercised: anyStep(after, ({ effects }) => effects > 0) };
  },
  doubt(facts) {
    if (facts.closed === null || facts.isEscalated) return undefined;
    const unclear = namesOfStepsWhere(facts, (step) => step.mayHaveBounced && !facts.isAccepted && !step.isAccepted);
    if (unclear.length > 0)
      return `"bounced" (true or false) in the last "inverse.answered" of ${unclear.join(', ')}: it may answer an earlier call`;
    const steps = namesOfStepsWhere(facts, (step) => step.isBounced && !facts.isAccepted && !step.isAccepted);
    return steps.length === 0 ? undefined : `"inverse.committed" of ${steps.join(', ')}, whose inverse has bounced`;
  },
});

export const SAGA_SUCCESS = sagaProperty({
  id: 'SAGA-SUCCESS',
  rule: 'A saga is closed as success only when each of its steps has an effect that stands, but for steps that were never begun and have "conditional": true in "saga.started".',
  clauses: ['SAGA-06', 'SAGA-46', 'SAGA-67', 'SAGA-82'],
  exercisedWhen: 'a saga is closed as success',
  counterpartTypes: ['step.answered', 'inverse.committed'],
  judge(_before, observation, after) {
    const isOver = observation.type === 'saga.ended' && observation.quiet;
    if (after.closed !== 'success' || (observation.type !== 'saga.closed' && !isOver)) return {};
    const isSkipped = (step: StepFacts) =>
      step.isConditional && !step.isCalled && step.reported === 'nothing' && step.possibleEffect === 'none';
    const isMissing = (step: StepFacts) => (remainingPercent(step) <= 0 || step.isPartlyApplied) && !isSkipped(step);
    const missing = namesOfStepsWhere(after, isMissing);
    /** A recorded trace that shows no real effect at all may simply omit them. */
    const mayTraceOmitThem = !anyStep(after, (step) => isMissing(step) && !mayHaveCommitted(after, step));
    if (missing.length > 0 && mayTraceOmitThem)
      return { exercised: true, unjudged: true, lacks: `"step.committed" of ${missing.join(', ')}` };
    return { exercised: true, violated: missing.length > 0 };
  },
});

export const SAGA_INVARIANT = sagaProperty({
  id: 'SAGA-INVARIANT',
  rule: 'When a saga is closed, its business invariants hold for every effect that no owner has accepted.',
  clauses: ['SAGA-06', 'SAGA-67', 'SAGA-82'],
  exercisedWhen: 'a saga that names its invariants has had effects and is closed',
  counterpartTypes: ['step.committed', 'inverse.committed', 'saga.closed'],
  judge(_before, observation, after) {
    /** An escalated saga is in the hands of a person, who makes the invariants true again. */
    if (after.closed === null || after.closed === 'escalated') return {};
    const isLateEffect = observation.type === 'step.committed' || observation.type === 'inverse.committed';
    if (!isLateEffect && observation.type !== 'saga.closed') return {};
    /** After the close, the orchestrator may still be repairing a bounced inverse. */
    const unaccepted = namesOfStepsWhere(
      after,
      (step) => hasUnacceptedEffect(after, step) && !(isLateEffect && step.isBounced),
    );
    const applied = namesOfStepsWhere(after, (step) => remainingPercent(step) > 0);
    /** An invariant forbids some effects without others, such as a charge without an order. */
    const isBroken = after.invariants.some(
      ({ stands: effects, without: companions }) =>
        effects.every((step) => unaccepted.includes(step)) && !companions.some((step) => applied.includes(step)),
    );
    return {
      exercised: after.invariants.length > 0 && anyStep(after, ({ effects }) => effects > 0),
      violated: isBroken,
    };
  },
});

const twice = (call: string): SagaVerdict => ({ violated: true, reason: reason('saga/second-effect', { call }) });

export const SAGA_DOUBLE = sagaProperty({
  id: 'SAGA-DOUBLE',
  rule: 'A step has at most one effect, however often it is called, and that is reversed at most once.',
  clauses: ['SAGA-15', 'SAGA-33', 'SAGA-51', 'SAGA-54'],
  exercisedWhen: 'a step, or its inverse, is called again after it took effect',
  counterpartTypes: ['step.committed', 'inverse.committed'],
  judge(before, observation, after) {
    const earlier = factsOfObservedStep(before, observation);
    const { effects, reversedPercent } = factsOfObservedStep(after, observation);
    switch (observation.type) {
      case 'step.called':
        return { exercised: earlier.effects > 0 };
      case 'inverse.called':
        return { exercised: earlier.reversedPercent > 0 };
      case 'step.committed':
        return effects > 1 ? twice(childOf(observation) ?? 'a step') : {};
      case 'inverse.committed':
        return reversedPercent > 100 ? twice(`the inverse of ${childOf(observation) ?? 'a step'}`) : {};
      default:
        return {};
    }
  },
});

export const SAGA_PHANTOM = sagaProperty({
  id: 'SAGA-PHANTOM',
  rule: 'No inverse takes effect for a step that has had none.',
  clauses: ['SAGA-16', 'SAGA-51'],
  exercisedWhen: 'an inverse is called',
  counterpartTypes: ['inverse.called'],
  judge(before, observation) {
    if (observation.type === 'inverse.called') return { exercised: true };
    return {
      violated: observation.type === 'inverse.committed' && factsOfObservedStep(before, observation).effects === 0,
    };
  },
});
