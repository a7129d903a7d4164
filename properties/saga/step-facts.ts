/**
 * This reducer sums up what a trace has shown of one step of a saga. The orchestrator writes its intent into the journal, calls the step
 * under an idempotency key, and gets a response or a timeout. After a timeout it queries the step's status. If the saga fails, it does the
 * same for the step's inverse. Meanwhile `step.committed` and `inverse.committed` report what has really taken effect.
 */
import type { Observation, ObservationOf } from '../../model/observation.ts';
import { isInverseTakenBack, outcomeOfSagaAnswer, type ReversalProof as Proof } from '../../model/saga/observations.ts';
import { isKeyExpired, type KeyTimes, keyTimesAfterAnswer, keyTimesAfterCall, TIMES_OF_UNUSED_KEY } from './repeats.ts';

interface InverseCalls {
  readonly unanswered: number;
  /** This counts the calls that were not refused, and so may have acted. */
  readonly unrefused: number;
  /** The latest answer was `ok`. */
  readonly isConfirmed: boolean;
}

const NO_CALLS: InverseCalls = { unanswered: 0, unrefused: 0, isConfirmed: false };

export interface StepFacts {
  // What the workflow says of the step.
  readonly dependsOn: readonly string[];
  /** The workflow may leave the step out. */
  readonly isConditional: boolean;
  /** This service remembers the step's keys. It is the one that `saga.started` names, or else the one at which the step took effect. */
  readonly provider: string | null;
  /** The provider remembers a key for so many ms. This is null if the trace does not say. */
  readonly keyLifetime: number | null;
  /** Other parties must give these proofs before the effect counts as reversed (see `closures.ts`). */
  readonly requiredProofs: readonly Proof[];
  /** This is the person who has approved the step, if the trace names one. */
  readonly approvedBy: string | null;

  // The calls of the step.
  /** The journal holds the intent to call the step. */
  readonly isIntended: boolean;
  readonly isCalled: boolean;
  /** A retry must carry this key. It is null before the first call, and once the key is known to have no effect. */
  readonly key: string | null;
  readonly keyTimes: KeyTimes;
  /**
   * `none`: no call has acted, since each was refused or a status query says so. `awaited`: one call has no response
   * yet, and no other has acted. `possible`: some call has acted, or may have.
   */
  readonly possibleEffect: 'none' | 'awaited' | 'possible';
  /** A call has timed out, or got a server error or "busy", and its outcome is still unknown. */
  readonly isUnknown: boolean;
  /** This is what the provider has last said of the step, which proves no effect. */
  readonly reported: 'nothing' | 'done' | 'not done';

  // The calls of its inverse.
  /** A person, or a rule of the workflow, has permitted the inverse. */
  readonly isPermitted: boolean;
  /** The journal holds an intent that was written after the last call of the step, and so is about the inverse. */
  readonly isInverseIntended: boolean;
  readonly isInverseCalled: boolean;
  readonly inverseKey: string | null;
  readonly inverseKeyTimes: KeyTimes;
  /** The provider answers every call under the key of the inverse with a stored error. */
  readonly isInverseKeySpent: boolean;
  /** These are the calls of the inverse under its present key. Only real traces count them, because the model must stay finite. */
  readonly inverseCalls: InverseCalls;
  /** The inverse has failed, and has not succeeded since. */
  readonly hasInverseFailed: boolean;
  /** An inverse that was confirmed has been taken back, and no other one has taken effect since. */
  readonly isBounced: boolean;
  /** A failure has come after a confirmed inverse. It may be a bounce, or the late response to an earlier call. */
  readonly mayHaveBounced: boolean;
  readonly givenProofs: readonly Proof[];
  /** An owner has accepted what remains of the step's effect. */
  readonly isAccepted: boolean;

  // What has really happened.
  /** This counts how often the step has taken effect. */
  readonly effects: number;
  /** This is how much of those effects was reversed, with 100 for each entire effect. */
  readonly reversedPercent: number;
  /** The step is itself a transaction of several services, of which only some have taken effect. */
  readonly isPartlyApplied: boolean;
  /** The inverse no longer applies, for example because the parcel has left. */
  readonly isTooLateToReverse: boolean;
}

export const NO_STEP: StepFacts = {
  dependsOn: [],
  isConditional: false,
  provider: null,
  isIntended: false,
  isInverseIntended: false,
  isCalled: false,
  isInverseCalled: false,
  key: null,
  inverseKey: null,
  keyLifetime: null,
  keyTimes: TIMES_OF_UNUSED_KEY,
  inverseKeyTimes: TIMES_OF_UNUSED_KEY,
  isInverseKeySpent: false,
  inverseCalls: NO_CALLS,
  possibleEffect: 'none',
  mayHaveBounced: false,
  isBounced: false,
  effects: 0,
  reversedPercent: 0,
  isAccepted: false,
  isUnknown: false,
  hasInverseFailed: false,
  reported: 'nothing',
  isPermitted: false,
  isTooLateToReverse: false,
  isPartlyApplied: false,
  requiredProofs: [],
  givenProofs: [],
  approvedBy: null,
};

/** This equals `{ ...step, ...changes }`. A spread of so many fields takes V8 ten times as long, and every line needs a copy. */
export function stepWith(step: StepFacts, changes: Partial<StepFacts>): StepFacts {
  const copy: StepFacts = {
    dependsOn: step.dependsOn,
    isConditional: step.isConditional,
    provider: step.provider,
    isIntended: step.isIntended,
    isInverseIntended: step.isInverseIntended,
    isCalled: step.isCalled,
    isInverseCalled: step.isInverseCalled,
    key: step.key,
    inverseKey: step.inverseKey,
    keyLifetime: step.keyLifetime,
    keyTimes: step.keyTimes,
    inverseKeyTimes: step.inverseKeyTimes,
    isInverseKeySpent: step.isInverseKeySpent,
    inverseCalls: step.inverseCalls,
    possibleEffect: step.possibleEffect,
    mayHaveBounced: step.mayHaveBounced,
    isBounced: step.isBounced,
    effects: step.effects,
    reversedPercent: step.reversedPercent,
    isAccepted: step.isAccepted,
    isUnknown: step.isUnknown,
    hasInverseFailed: step.hasInverseFailed,
    reported: step.reported,
    isPermitted: step.isPermitted,
    isTooLateToReverse: step.isTooLateToReverse,
    isPartlyApplied: step.isPartlyApplied,
    requiredProofs: step.requiredProofs,
    givenProofs: step.givenProofs,
    approvedBy: step.approvedBy,
  };
  return Object.assign(copy, changes);
}

export function stepAfter(step: StepFacts, observation: Observation): StepFacts {
  switch (observation.type) {
    case 'journal.appended':
      if (observation.entry !== 'intent') return step;
      /**
       * An entry does not say which call it announces. It is the inverse if the step was announced or called before.
       */
      return stepWith(step, { isIntended: true, isInverseIntended: step.isIntended || step.possibleEffect !== 'none' });
    case 'step.called':
      return stepWith(step, {
        isCalled: true,
        /** The latest intent was about this retry after all, unless the inverse has been called already. */
        isInverseIntended: step.isInverseIntended && step.isInverseCalled,
        key: step.key ?? observation.key,
        keyTimes: keyTimesAfterCall(step.keyTimes, observation.at, step.keyLifetime, step.possibleEffect !== 'none'),
        possibleEffect: step.possibleEffect === 'none' ? 'awaited' : 'possible',
      });
    case 'step.answered':
      return afterResponse(stepWith(step, { keyTimes: keyTimesAfterAnswer(step.keyTimes, observation) }), observation);
    case 'key.forgotten':
      if (observation.key === step.key) return stepWith(step, { keyTimes: { ...step.keyTimes, isForgotten: true } });
      if (observation.key !== step.inverseKey) return step;
      return stepWith(step, { inverseKeyTimes: { ...step.inverseKeyTimes, isForgotten: true } });
    case 'step.timed.out':
      return stepWith(step, { isUnknown: true, possibleEffect: 'possible' });
    case 'step.resolved':
      return afterStatusQuery(keysAfterStatus(step, observation), observation.status);
    case 'step.committed':
      return stepWith(step, {
        effects: step.effects + 1,
        isPartlyApplied: observation.isPart === true,
        possibleEffect: 'possible',
        provider: step.provider ?? observation.party,
      });
    case 'inverse.proved':
      return stepWith(step, { givenProofs: [...new Set([...step.givenProofs, observation.closure])] });
    case 'inverse.permitted':
      return stepWith(step, { isPermitted: true });
    case 'target.changed':
      return stepWith(step, { isTooLateToReverse: true });
    case 'inverse.called': {
      const { inverseKeyTimes, keyLifetime, inverseCalls } = step;
      return stepWith(step, {
        isInverseCalled: true,
        inverseKey: step.inverseKey ?? observation.key,
        inverseKeyTimes: keyTimesAfterCall(inverseKeyTimes, observation.at, keyLifetime, inverseCalls.unrefused > 0),
      });
    }
    case 'inverse.answered':
      return afterInverseResponse(step, observation);
    case 'inverse.committed':
      return stepWith(step, {
        reversedPercent: step.reversedPercent + (observation.percent ?? 100),
        hasInverseFailed: false,
        isBounced: false,
      });
    case 'residual.accepted':
      return stepWith(step, { isAccepted: true, hasInverseFailed: false });
    default:
      return step;
  }
}

function afterResponse(step: StepFacts, answer: ObservationOf<'step.answered'>): StepFacts {
  /** A refusal speaks about one call, and does not settle an earlier one. */
  const isOnlyCall = step.possibleEffect !== 'possible';
  switch (outcomeOfSagaAnswer(answer)) {
    case 'failed':
      return stepWith(step, {
        isUnknown: false,
        reported: 'not done',
        possibleEffect: isOnlyCall ? 'none' : 'possible',
      });
    /** The provider has refused this call for now, as with a 429. */
    case 'throttled':
      return isOnlyCall ? stepWith(step, { reported: 'not done', possibleEffect: 'none' }) : step;
    case 'error':
    case 'busy':
      return step.reported === 'done'
        ? step
        : stepWith(step, { isUnknown: true, reported: 'nothing', possibleEffect: 'possible' });
    default:
      return stepWith(step, { isUnknown: false, reported: 'done', possibleEffect: 'possible' });
  }
}

const WITHOUT_INVERSE_KEY: Partial<StepFacts> = {
  inverseKey: null,
  inverseKeyTimes: TIMES_OF_UNUSED_KEY,
  isInverseKeySpent: false,
  inverseCalls: NO_CALLS,
};

function afterInverseResponse(step: StepFacts, answer: ObservationOf<'inverse.answered'>): StepFacts {
  /** A bounce undoes the reversal permanently. The effect is back, and the next inverse is a new call with a new key. */
  if (isInverseTakenBack(answer))
    return stepWith(step, { ...WITHOUT_INVERSE_KEY, isBounced: true, reversedPercent: 0, givenProofs: [] });
  const outcome = outcomeOfSagaAnswer(answer);
  return stepWith(step, {
    inverseKeyTimes: keyTimesAfterAnswer(step.inverseKeyTimes, answer),
    isInverseKeySpent: step.isInverseKeySpent || (outcome !== 'ok' && answer.stored === true),
    hasInverseFailed: outcome === 'failed' || (outcome !== 'ok' && step.hasInverseFailed),
  });
}

/**
 * A key protects nothing once the provider has forgotten it, or has stored an error under it. If a status query then
 * shows that the call under that key has not acted, the orchestrator may use a new key.
 */
function keysAfterStatus(step: StepFacts, { at, status }: ObservationOf<'step.resolved'>): StepFacts {
  if (status === 'unknown') return step;
  if (status === 'absent')
    return isKeyExpired(step.keyTimes, at) && step.effects === 0
      ? stepWith(step, { key: null, keyTimes: TIMES_OF_UNUSED_KEY })
      : step;
  return step.isInverseKeySpent || isKeyExpired(step.inverseKeyTimes, at) ? stepWith(step, WITHOUT_INVERSE_KEY) : step;
}

/**
 * This is `stepAfter` for the trace of a real system, which may show a bounce as a plain failure, without the field `bounced`. `isSagaOver`
 * says that the saga is reconciled or closed.
 */
export function recordedStepAfter(step: StepFacts, observation: Observation, isSagaOver: boolean): StepFacts {
  const { unanswered, unrefused, isConfirmed } = step.inverseCalls;
  if (observation.type === 'inverse.called') {
    const inverseCalls = { unanswered: unanswered + 1, unrefused: unrefused + 1, isConfirmed: false };
    return stepWith(stepAfter(step, observation), { inverseCalls });
  }
  if (observation.type !== 'inverse.answered' || isInverseTakenBack(observation)) return stepAfter(step, observation);
  const outcome = outcomeOfSagaAnswer(observation);
  const failsAfterSuccess = outcome === 'failed' && isConfirmed && observation.bounced === undefined;
  /** If every call has had its response and the reversal was real, the failure can be nothing but a bounce. */
  const mustBeBounce = failsAfterSuccess && unanswered === 0 && (isSagaOver || step.reversedPercent > 0);
  if (mustBeBounce) return stepAfter(step, { ...observation, bounced: true });
  const refusesOpenCall = unanswered > 0 && (outcome === 'failed' || outcome === 'throttled');
  return stepWith(stepAfter(step, observation), {
    mayHaveBounced: outcome !== 'ok' && (step.mayHaveBounced || (failsAfterSuccess && isSagaOver)),
    inverseCalls: {
      unanswered: Math.max(0, unanswered - 1),
      unrefused: unrefused - Number(refusesOpenCall),
      isConfirmed: outcome === 'ok' && step.isInverseCalled,
    },
  });
}

/** Returns the facts after a status query has returned `status`. */
function afterStatusQuery(step: StepFacts, status: 'committed' | 'absent' | 'unknown'): StepFacts {
  if (status === 'unknown') return stepWith(step, { isUnknown: true, reported: 'nothing' });
  if (status === 'committed') return stepWith(step, { isUnknown: false, reported: 'done', possibleEffect: 'possible' });
  const absent: StepFacts = stepWith(step, { isUnknown: false, reported: 'not done' });
  /** After an effect or an inverse, `absent` does not say that the key has had no effect. */
  return step.effects > 0 || step.isInverseCalled ? absent : stepWith(absent, { key: null, possibleEffect: 'none' });
}
