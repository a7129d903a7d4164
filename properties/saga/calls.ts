/** SAGA-UNKNOWN, SAGA-KEY, SAGA-ORDER: which calls the orchestrator may make, and when. */
import { childOf, type Observation } from '../../model/observation.ts';
import { outcomeOf } from '../../model/saga/observations.ts';
import { anyStep, type Facts, isLeft, type StepFacts, sagaProperty, stepOf, stepsThat } from './facts.ts';
import { isUntimely } from './repeats.ts';

const leavesUnknown = (observation: Observation): boolean =>
  observation.type === 'step.answered' && ['error', 'busy'].includes(outcomeOf(observation));

export const SAGA_UNKNOWN = sagaProperty({
  id: 'SAGA-UNKNOWN',
  rule: 'After a timeout, a server error or a busy key a step is unknown until it is resolved: it is neither booked as failed, nor inverted, nor left behind.',
  clauses: ['SAGA-09', 'SAGA-48', 'SAGA-50', 'SAGA-51', 'SAGA-52', 'SAGA-55', 'AMB-S01'],
  exercisedWhen: 'a step times out, or is answered with a server error or as busy',
  witnesses: ['step.timed.out'],
  isWitness: leavesUnknown,
  judge(before, observation) {
    switch (observation.type) {
      case 'step.timed.out':
        return { exercised: true };
      case 'step.answered':
        return { exercised: leavesUnknown(observation) };
      case 'journal.appended':
        return { violated: observation.entry === 'failed' && stepOf(before, observation).isUnknown };
      case 'inverse.called':
        return { violated: stepOf(before, observation).isUnknown };
      case 'saga.closed': {
        const isOver = observation.state !== 'escalated' && !before.isAccepted;
        return { violated: isOver && anyStep(before, ({ isUnknown, isAccepted }) => isUnknown && !isAccepted) };
      }
      default:
        return {};
    }
  },
});

/** Whether a step shares a key with another step for which `holds` is true. */
const sharesKey = (facts: Facts, step: StepFacts, holds: (other: StepFacts) => boolean): boolean =>
  anyStep(
    facts,
    (other) =>
      other !== step &&
      [step.key, step.inverseKey].some((key) => key !== null && (key === other.key || key === other.inverseKey)) &&
      holds(other),
  );

/**
 * Each service remembers its own keys, so a key may be used again at another one. A step that is answered as done, under
 * the key of another step and without an effect, has been given the stored answer of that step.
 */
function collides(facts: Facts, step: StepFacts): boolean {
  const isReplayed = step.provider === null && step.told === 'done' && facts.closed !== null;
  return sharesKey(facts, step, ({ provider }) => provider !== null && (isReplayed || provider === step.provider));
}

export const SAGA_KEY = sagaProperty({
  id: 'SAGA-KEY',
  rule: 'A step and its inverse each have a key of their own at their service, and keep it for every call until it is known to have no effect. No call is repeated before its Retry-After, nor unchecked after the service has forgotten the key.',
  clauses: ['SAGA-15', 'SAGA-31', 'SAGA-33', 'SAGA-49', 'SAGA-54', 'SAGA-78'],
  exercisedWhen: 'a step is called again, or an inverse is called',
  witnesses: ['step.called', 'inverse.called', 'key.forgotten'],
  isWitness: (earlier) => 'retryAfterMs' in earlier,
  judge(before, observation, after) {
    const { key, inverseKey, isCalled, keyTimes, inverseKeyTimes, possibleEffect, inverseCalls } = stepOf(
      before,
      observation,
    );
    const isShared = () => collides(after, stepOf(after, observation));
    switch (observation.type) {
      case 'step.called':
        return {
          exercised: isCalled,
          violated:
            (key !== null && key !== observation.key) ||
            isUntimely(keyTimes, observation.at, possibleEffect !== 'none') ||
            isShared(),
        };
      case 'inverse.called':
        return {
          exercised: true,
          violated:
            observation.key === key ||
            (inverseKey !== null && inverseKey !== observation.key) ||
            isUntimely(inverseKeyTimes, observation.at, inverseCalls.unrefused > 0) ||
            isShared(),
        };
      case 'step.committed':
        return { violated: isShared() };
      case 'saga.closed':
        return { violated: anyStep(after, (step) => collides(after, step)) };
      default:
        return {};
    }
  },
  doubt(facts) {
    const isUnplaced = (step: StepFacts) => step.provider === null && step.possibleEffect !== 'none';
    const steps = stepsThat(facts, (step) => isUnplaced(step) && sharesKey(facts, step, () => true));
    return steps.length === 0 ? undefined : `"provider" of ${steps.join(', ')} in "saga.started": a key is used twice`;
  },
});

export const SAGA_ORDER = sagaProperty({
  id: 'SAGA-ORDER',
  rule: 'No step is inverted while the effect of one that builds on it stands, nor after the inverse of another one has failed, unless a person decides or an owner has accepted what remains.',
  clauses: ['SAGA-41', 'SAGA-43', 'SAGA-80', 'AMB-S05'],
  exercisedWhen: 'an inverse is called',
  witnesses: ['step.committed', 'inverse.answered'],
  judge(before, observation) {
    if (observation.type !== 'inverse.called') return {};
    const inverted = childOf(observation);
    const isBuiltOn = anyStep(
      before,
      (step) => inverted !== undefined && step.after.includes(inverted) && isLeft(before, step),
    );
    const isStuck = !before.isAccepted && anyStep(before, (step, name) => step.isStuck && name !== inverted);
    return { exercised: true, violated: !before.isEscalated && (isBuiltOn || isStuck) };
  },
});
