/**
 * Says which calls the orchestrator may make, and when. SAGA-UNKNOWN: it does not guess the outcome of a call.
 * SAGA-KEY: it uses idempotency keys so that a retry cannot act twice. SAGA-ORDER: it reverses steps in a safe order.
 */
import { childOf, type Observation } from '../../model/observation.ts';
import { outcomeOfSagaAnswer } from '../../model/saga/observations.ts';
import { type Reason, reason } from '../results/reasons/index.ts';
import {
  anyStep,
  type Facts,
  factsOfObservedStep,
  hasUnacceptedEffect,
  namesOfStepsWhere,
  type SagaVerdict,
  type StepFacts,
  sagaProperty,
} from './facts.ts';
import { isKeyExpired, type KeyTimes } from './repeats.ts';

/** A server error may come before or after the effect. `busy` says that an earlier call under the key still runs. */
const leavesUnknown = (observation: Observation): boolean =>
  observation.type === 'step.answered' && ['error', 'busy'].includes(outcomeOfSagaAnswer(observation));

export const SAGA_UNKNOWN = sagaProperty({
  id: 'SAGA-UNKNOWN',
  rule: 'After a timeout, a server error or a busy key a step is unknown until it is resolved: it is neither booked as failed, nor inverted, nor left behind.',
  clauses: ['SAGA-09', 'SAGA-48', 'SAGA-50', 'SAGA-51', 'SAGA-52', 'SAGA-55', 'AMB-S01'],
  exercisedWhen: 'a step times out, or is answered with a server error or as busy',
  counterpartTypes: ['step.timed.out'],
  isCounterpart: leavesUnknown,
  judge(before, observation) {
    switch (observation.type) {
      case 'step.timed.out':
        return { exercised: true };
      case 'step.answered':
        return { exercised: leavesUnknown(observation) };
      case 'journal.appended':
        /** `isUnknown`: a call of the step has timed out or got an unclear response, and nothing has settled its outcome since. */
        return { violated: observation.entry === 'failed' && factsOfObservedStep(before, observation).isUnknown };
      case 'inverse.called':
        return { violated: factsOfObservedStep(before, observation).isUnknown };
      case 'saga.closed': {
        const isOver = observation.state !== 'escalated' && !before.isAccepted;
        return { violated: isOver && anyStep(before, ({ isUnknown, isAccepted }) => isUnknown && !isAccepted) };
      }
      default:
        return {};
    }
  },
});

/** Returns whether a step shares a key with another step for which `holds` is true. */
const sharesKey = (facts: Facts, step: StepFacts, holds: (other: StepFacts) => boolean): boolean =>
  anyStep(
    facts,
    (other) =>
      other !== step &&
      [step.key, step.inverseKey].some((key) => key !== null && (key === other.key || key === other.inverseKey)) &&
      holds(other),
  );

/**
 * Whether a step has used the key of another step at the same provider. Each provider remembers only its own keys, so
 * another provider may get the same key. A step's provider is null if the trace has neither named it nor shown an
 * effect.
 */
function collides(facts: Facts, step: StepFacts): boolean {
  /** The step was answered as done but never took effect, so it has got the stored response of the other step. */
  const gotStoredResponse = step.provider === null && step.reported === 'done' && facts.closed !== null;
  return sharesKey(
    facts,
    step,
    ({ provider }) => provider !== null && (gotStoredResponse || provider === step.provider),
  );
}

/** The rule is violated if there is a `fault`. */
const verdict = (fault: Reason | undefined, { exercised }: { readonly exercised: boolean }): SagaVerdict => ({
  exercised,
  violated: fault !== undefined,
  reason: fault,
});

interface EarlierCalls {
  /** This is the key of the earlier calls, or null if the next call is free to choose one. */
  readonly key: string | null;
  readonly times: KeyTimes;
  /** At least one of the earlier calls was not refused. */
  readonly mayHaveActed: boolean;
}

/** Returns what is wrong with a call, given the earlier ones. `call` names the call for the report. */
function faultOfRetry(
  call: string,
  { at, key }: { readonly at: number; readonly key: string },
  earlier: EarlierCalls,
): Reason | undefined {
  if (earlier.key !== null && earlier.key !== key) return reason('saga/new-key', { call });
  if (earlier.mayHaveActed && isKeyExpired(earlier.times, at)) return reason('saga/repeat-after-forgetting', { call });
  const { notBefore } = earlier.times;
  return notBefore !== null && at < notBefore ? reason('saga/before-retry-after', { call }) : undefined;
}

export const SAGA_KEY = sagaProperty({
  id: 'SAGA-KEY',
  rule: 'A step and its inverse each have a key of their own at their service, and keep it for every call until it is known to have no effect. No call is repeated before its Retry-After, nor unchecked after the service has forgotten the key.',
  clauses: ['SAGA-15', 'SAGA-31', 'SAGA-33', 'SAGA-49', 'SAGA-54', 'SAGA-78'],
  exercisedWhen: 'a step is called again, or an inverse is called',
  counterpartTypes: ['step.called', 'inverse.called', 'key.forgotten'],
  isCounterpart: (earlier) => 'retryAfterMs' in earlier,
  judge(before, observation, after) {
    const known = factsOfObservedStep(before, observation);
    const step = childOf(observation) ?? '';
    const faultOfSharedKey = () =>
      collides(after, factsOfObservedStep(after, observation))
        ? reason('saga/key-of-another-step', { step })
        : undefined;
    switch (observation.type) {
      case 'step.called': {
        const earlier = { key: known.key, times: known.keyTimes, mayHaveActed: known.possibleEffect !== 'none' };
        return verdict(faultOfRetry(step, observation, earlier) ?? faultOfSharedKey(), { exercised: known.isCalled });
      }
      case 'inverse.called': {
        if (observation.key === known.key)
          return verdict(reason('saga/key-of-its-step', { step }), { exercised: true });
        const mayHaveActed = known.inverseCalls.unrefused > 0;
        const earlier = { key: known.inverseKey, times: known.inverseKeyTimes, mayHaveActed };
        const fault = faultOfRetry(`the inverse of ${step}`, observation, earlier) ?? faultOfSharedKey();
        return verdict(fault, { exercised: true });
      }
      /** An effect may be the first line that shows the step's provider. */
      case 'step.committed':
        return verdict(faultOfSharedKey(), { exercised: false });
      case 'saga.closed': {
        const [sharing] = namesOfStepsWhere(after, (each) => collides(after, each));
        const fault = sharing === undefined ? undefined : reason('saga/key-of-another-step', { step: sharing });
        return verdict(fault, { exercised: false });
      }
      default:
        return {};
    }
  },
  doubt(facts) {
    const lacksProvider = (step: StepFacts) => step.provider === null && step.possibleEffect !== 'none';
    const steps = namesOfStepsWhere(facts, (step) => lacksProvider(step) && sharesKey(facts, step, () => true));
    return steps.length === 0 ? undefined : `"provider" of ${steps.join(', ')} in "saga.started": a key is used twice`;
  },
});

export const SAGA_ORDER = sagaProperty({
  id: 'SAGA-ORDER',
  rule: 'No step is inverted while the effect of one that builds on it stands, nor after the inverse of another one has failed, unless a person decides or an owner has accepted what remains.',
  clauses: ['SAGA-41', 'SAGA-43', 'SAGA-80', 'AMB-S05'],
  exercisedWhen: 'an inverse is called',
  counterpartTypes: ['step.committed', 'inverse.answered'],
  judge(before, observation) {
    if (observation.type !== 'inverse.called') return {};
    const inverted = childOf(observation);
    /** A person who has taken the saga over may choose any order. */
    if (before.isEscalated) return { exercised: true };
    const [stuck] = namesOfStepsWhere(
      before,
      (step, name) => !before.isAccepted && step.hasInverseFailed && name !== inverted,
    );
    if (stuck !== undefined) return verdict(reason('saga/inverse-failed', { step: stuck }), { exercised: true });
    if (inverted === undefined) return { exercised: true };
    const [dependent] = namesOfStepsWhere(
      before,
      (step) => step.dependsOn.includes(inverted) && hasUnacceptedEffect(before, step),
    );
    if (dependent === undefined) return { exercised: true };
    return verdict(reason('saga/undone-out-of-order', { step: dependent, base: inverted }), { exercised: true });
  },
});
