/** SAGA-LEAK, SAGA-SUCCESS, SAGA-INVARIANT, SAGA-DOUBLE, SAGA-PHANTOM: compare a saga with the real effects that an oracle saw. */
import { childOf } from '../../model/observation.ts';
import { reason } from '../results/reasons/index.ts';
import {
  anyStep,
  isLeft,
  isLeftAfter,
  type Judged,
  mayHaveCommitted,
  type StepFacts,
  sagaProperty,
  standing,
  stepOf,
  stepsThat,
} from './facts.ts';

export const SAGA_LEAK = sagaProperty({
  id: 'SAGA-LEAK',
  rule: 'No saga is closed as compensated, or as resolved in part, while an effect of it stands that no owner has accepted.',
  clauses: ['SAGA-02', 'SAGA-10', 'SAGA-29', 'SAGA-66', 'SAGA-68', 'AMB-S02', 'AMB-S04'],
  exercisedWhen: 'a saga that has had effects is closed without success',
  witnesses: ['step.committed', 'saga.closed'],
  standsAfter: (half, later) => half.type === 'saga.closed' || isLeftAfter(half, later),
  judge(_before, observation, after) {
    if (after.closed !== 'compensated' && after.closed !== 'partially_resolved') return {};
    /** An inverse that bounces after the end may be made again, or handed to a person, until the saga goes quiet. */
    const isDue =
      observation.type === 'saga.closed' ||
      (observation.type === 'saga.ended' && observation.quiet && !after.isEscalated);
    const violated = anyStep(after, (step) => isLeft(after, step) && (isDue || !step.isBounced));
    if (violated) {
      const steps = stepsThat(after, (step) => isLeft(after, step)).join(' and ');
      return { violated, reason: reason('saga/effect-stands', { steps }) };
    }
    if (observation.type !== 'saga.closed') return {};
    /** Steps that an answer reports as done and whose inverse was not requested, in a trace that shows no effects. */
    const claimed = stepsThat(
      after,
      (step) => mayHaveCommitted(after, step) && step.told === 'done' && !step.isInverseCalled && !step.isAccepted,
    );
    if (claimed.length > 0 && !after.isAccepted)
      return { unjudged: true, lacks: `"step.committed" of ${claimed.join(', ')}: whether it had an effect` };
    return { exercised: anyStep(after, ({ effects }) => effects > 0) };
  },
  doubt(facts) {
    if (facts.closed === null || facts.isEscalated) return undefined;
    const unclear = stepsThat(facts, (step) => step.mayHaveBounced && !facts.isAccepted && !step.isAccepted);
    if (unclear.length > 0)
      return `"bounced" (true or false) in the last "inverse.answered" of ${unclear.join(', ')}: it may answer an earlier call`;
    const steps = stepsThat(facts, (step) => step.isBounced && !facts.isAccepted && !step.isAccepted);
    return steps.length === 0 ? undefined : `"inverse.committed" of ${steps.join(', ')}, whose inverse has bounced`;
  },
});

export const SAGA_SUCCESS = sagaProperty({
  id: 'SAGA-SUCCESS',
  rule: 'A saga is closed as success only when each of its steps has an effect that stands, but for steps that were never begun and have "conditional": true in "saga.started".',
  clauses: ['SAGA-06', 'SAGA-46', 'SAGA-67', 'SAGA-82'],
  exercisedWhen: 'a saga is closed as success',
  witnesses: ['step.answered', 'inverse.committed'],
  judge(_before, observation, after) {
    const isOver = observation.type === 'saga.ended' && observation.quiet;
    if (after.closed !== 'success' || (observation.type !== 'saga.closed' && !isOver)) return {};
    const isSkipped = (step: StepFacts) =>
      step.isConditional && !step.isCalled && step.told === 'nothing' && step.possibleEffect === 'none';
    const isMissing = (step: StepFacts) => (standing(step) <= 0 || step.isPart) && !isSkipped(step);
    const missing = stepsThat(after, isMissing);
    const isUnseen = !anyStep(after, (step) => isMissing(step) && !mayHaveCommitted(after, step));
    if (missing.length > 0 && isUnseen)
      return { exercised: true, unjudged: true, lacks: `"step.committed" of ${missing.join(', ')}` };
    return { exercised: true, violated: missing.length > 0 };
  },
});

export const SAGA_INVARIANT = sagaProperty({
  id: 'SAGA-INVARIANT',
  rule: 'When a saga is closed, its business invariants hold for every effect that no owner has accepted.',
  clauses: ['SAGA-06', 'SAGA-67', 'SAGA-82'],
  exercisedWhen: 'a saga that names its invariants has had effects and is closed',
  witnesses: ['step.committed', 'inverse.committed', 'saga.closed'],
  judge(_before, observation, after) {
    const isLate = observation.type === 'step.committed' || observation.type === 'inverse.committed';
    /** An escalated saga is in the hands of a person, who makes the invariants true again. */
    if (after.closed === null || after.closed === 'escalated' || (!isLate && observation.type !== 'saga.closed'))
      return {};
    const left = stepsThat(after, (step) => isLeft(after, step) && !(isLate && step.isBounced));
    const effective = stepsThat(after, (step) => standing(step) > 0);
    const isBroken = after.invariants.some(
      ({ stands, without }) =>
        stands.every((step) => left.includes(step)) && !without.some((step) => effective.includes(step)),
    );
    return {
      exercised: after.invariants.length > 0 && anyStep(after, ({ effects }) => effects > 0),
      violated: isBroken,
    };
  },
});

const twice = (call: string): Judged => ({ violated: true, reason: reason('saga/second-effect', { call }) });

export const SAGA_DOUBLE = sagaProperty({
  id: 'SAGA-DOUBLE',
  rule: 'A step has at most one effect, however often it is called, and that is reversed at most once.',
  clauses: ['SAGA-15', 'SAGA-33', 'SAGA-51', 'SAGA-54'],
  exercisedWhen: 'a step, or its inverse, is called again after it took effect',
  witnesses: ['step.committed', 'inverse.committed'],
  judge(before, observation, after) {
    const earlier = stepOf(before, observation);
    const { effects, reversed } = stepOf(after, observation);
    switch (observation.type) {
      case 'step.called':
        return { exercised: earlier.effects > 0 };
      case 'inverse.called':
        return { exercised: earlier.reversed > 0 };
      case 'step.committed':
        return effects > 1 ? twice(childOf(observation) ?? 'a step') : {};
      case 'inverse.committed':
        return reversed > 100 ? twice(`the inverse of ${childOf(observation) ?? 'a step'}`) : {};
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
  witnesses: ['inverse.called'],
  judge(before, observation) {
    if (observation.type === 'inverse.called') return { exercised: true };
    return { violated: observation.type === 'inverse.committed' && stepOf(before, observation).effects === 0 };
  },
});
