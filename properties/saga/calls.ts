/** SAGA-UNKNOWN, SAGA-KEY, SAGA-ORDER: which calls the orchestrator may make, and when. */
import { childOf, type Observation } from '../../model/observation.ts';
import { outcomeOf } from '../../model/saga/observations.ts';
import { type Reason, reason } from '../results/reasons/index.ts';
import { anyStep, type Facts, isLeft, type Judged, type StepFacts, sagaProperty, stepOf, stepsThat } from './facts.ts';
import { isExpired, type KeyTimes } from './repeats.ts';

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

const judged = (exercised: boolean, why: Reason | undefined): Judged => ({
  exercised,
  violated: why !== undefined,
  reason: why,
});

/** What is wrong with a call after earlier ones under `key`. `mayHaveActed`: one of those was not refused. */
function repeated(
  call: string,
  line: { readonly at: number; readonly key: string },
  key: string | null,
  times: KeyTimes,
  mayHaveActed: boolean,
): Reason | undefined {
  if (key !== null && key !== line.key) return reason('saga/new-key', { call });
  if (mayHaveActed && isExpired(times, line.at)) return reason('saga/repeat-after-forgetting', { call });
  return times.notBefore !== null && line.at < times.notBefore
    ? reason('saga/before-retry-after', { call })
    : undefined;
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
    const step = childOf(observation) ?? '';
    const shared = () =>
      collides(after, stepOf(after, observation)) ? reason('saga/key-of-another-step', { step }) : undefined;
    switch (observation.type) {
      case 'step.called':
        return judged(isCalled, repeated(step, observation, key, keyTimes, possibleEffect !== 'none') ?? shared());
      case 'inverse.called':
        if (observation.key === key) return judged(true, reason('saga/key-of-its-step', { step }));
        return judged(
          true,
          repeated(`the inverse of ${step}`, observation, inverseKey, inverseKeyTimes, inverseCalls.unrefused > 0) ??
            shared(),
        );
      case 'step.committed':
        return judged(false, shared());
      case 'saga.closed': {
        const [sharing] = stepsThat(after, (each) => collides(after, each));
        return judged(false, sharing === undefined ? undefined : reason('saga/key-of-another-step', { step: sharing }));
      }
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
    if (before.isEscalated) return { exercised: true };
    const [stuck] = stepsThat(before, (step, name) => !before.isAccepted && step.isStuck && name !== inverted);
    if (stuck !== undefined) return judged(true, reason('saga/inverse-failed', { step: stuck }));
    const [step] = stepsThat(
      before,
      (each) => inverted !== undefined && each.after.includes(inverted) && isLeft(before, each),
    );
    return judged(
      true,
      step === undefined ? undefined : reason('saga/undone-out-of-order', { step, base: inverted ?? '' }),
    );
  },
});
