/**
 * This file concludes from a saga's record what has become of each step: whether its effect is applied (`stands`), reversed or unknown, and
 * whether it may have happened twice. If the trace shows real effects, those decide. Otherwise the responses do, and a reversal counts only
 * once a status query, the orchestrator's own entry or a reconciliation confirms it. `saga-view.ts` calls `outcomesOf` for each saga.
 *
 * A *real effect* is one that a line `step.committed` or `inverse.committed` shows, and not just a response. A record's `checks` are the
 * results of its status queries. A call's `times` counts its tries, and `refusals` those that are known to have had no effect.
 */
import type { ReversalProof } from '../../../model/saga/observations.ts';
import type { RecoveryEffect } from '../../../properties/results/recovery.ts';
import { hasUnknownOutcome } from './calls.ts';
import { isRepeatedTooLate } from './repeats.ts';
import { isKnownDone, type SagaRecord, type StepRecord } from './saga-record.ts';
import type { WorkflowRules } from './workflow-rules.ts';

/** This is a step of a saga, with what has become of it. */
export interface StepOutcome {
  readonly record: StepRecord;
  readonly effect: RecoveryEffect;
  /** These say whether the outcome of the step itself, or of its inverse, is unknown. */
  readonly isUnknown: boolean;
  readonly isInverseUnknown: boolean;
  /** The last inverse failed, and no other one has worked. */
  readonly hasLastInverseFailed: boolean;
  /** The step may have taken effect more than once: under several keys, by a late retry, or as the real effects show. */
  readonly mayHaveActedTwice: boolean;
  /** The step may have been undone more than once, or without having taken effect. */
  readonly mayBeUndoneTooOften: boolean;
  /** Other parties must give these proofs of the reversal, whatever a status query says (AMB-X02). The next field has those that are missing. */
  readonly requiredProofs: readonly ReversalProof[];
  readonly missingProofs: readonly ReversalProof[];
}

export const outcomesOf = (saga: SagaRecord, workflow: WorkflowRules): readonly StepOutcome[] => {
  /** If the trace shows any real effect, then an effect that it does not show did not happen. */
  const showsRealEffects = [...saga.steps.values()].some(
    ({ realEffectCount: effects, reversedPercent: reversed }) => effects + reversed > 0,
  );
  return [...saga.steps.values()].map((step) => outcomeOf(saga, step, showsRealEffects, workflow));
};

function outcomeOf(
  saga: SagaRecord,
  step: StepRecord,
  showsRealEffects: boolean,
  workflow: WorkflowRules,
): StepOutcome {
  const { calls, inverses, realEffectCount: effects, reversedPercent: reversed } = step;
  const isUnknown = hasUnknownOutcome(calls, effects > 0);
  const isInverseUnknown = hasUnknownOutcome(inverses, reversed > 0);
  const done = Math.max(effects, calls.filter(({ is }) => is === 'done').length);
  const open = calls.filter(({ is }) => is === 'timed out' || is === 'unanswered').length;
  const effect = effectOf(saga, step, isUnknown, isInverseUnknown, showsRealEffects);
  const isStuck =
    !isInverseUnknown && inverses.at(-1)?.is === 'not done' && (effect === 'stands' || effect === 'partly reversed');
  const mayBeDouble =
    done > 1 || (effects === 0 && done + open > 1) || (!showsRealEffects && isRepeatedTooLate(calls, step, workflow));
  const mayBeUndoneTooOften = showsRealEffects
    ? reversed > 100 * effects
    : isUndoneTooOften(step) || isRepeatedTooLate(inverses, step, workflow);
  const closures =
    step.requiredProofs.length > 0 ? step.requiredProofs : (workflow.steps.get(step.step)?.requiredProofs ?? []);
  const isUndone = effect === 'reversed' || effect === 'reversal unconfirmed';
  const isAccepted = (step.acceptance ?? saga.acceptance) !== undefined;
  return {
    record: step,
    effect,
    isUnknown,
    isInverseUnknown,
    hasLastInverseFailed: isStuck,
    mayHaveActedTwice: mayBeDouble,
    mayBeUndoneTooOften,
    requiredProofs: closures,
    missingProofs: isUndone && !isAccepted ? closures.filter((each) => !step.proved.has(each)) : [],
  };
}

function isUndoneTooOften(step: StepRecord): boolean {
  const possible = step.inverses.filter(({ is }) => is !== 'not done').length;
  return possible > 1 || (step.inverses.some(({ is }) => is === 'done') && !isKnownDone(step));
}

function effectOf(
  saga: SagaRecord,
  step: StepRecord,
  isUnknown: boolean,
  isInverseUnknown: boolean,
  showsRealEffects: boolean,
): RecoveryEffect {
  const isAccepted = (step.acceptance ?? saga.acceptance) !== undefined;
  if (showsRealEffects ? step.realEffectCount === 0 : !isKnownDone(step)) {
    if (!isUnknown) return 'none';
    return isAccepted ? 'accepted' : 'unknown';
  }
  if (showsRealEffects && step.reversedPercent >= 100 * Math.max(1, step.realEffectCount)) return 'reversed';
  if (!showsRealEffects && step.isReversalShown && !isInverseUnknown) return 'reversed';
  if (isAccepted) return 'accepted';
  if (isInverseUnknown) return 'reversal unknown';
  if (showsRealEffects) return step.reversedPercent > 0 ? 'partly reversed' : 'stands';
  if (!step.inverses.some(({ is }) => is === 'done')) return isOnlyAnswered(saga, step) ? 'unknown' : 'stands';
  /** A reconciliation after the last call confirms the reversal. */
  return saga.reconciled?.holds === true ? 'reversed' : 'reversal unconfirmed';
}

/** Returns whether a finished trace reports a success in which nothing but the response speaks for the step's effect. */
const isOnlyAnswered = ({ endsWithNothingInFlight: isQuiet, closed }: SagaRecord, { checks }: StepRecord): boolean =>
  isQuiet && closed?.as === 'success' && !checks.some(({ status }) => status === 'committed');

/** Returns whether there is anything to reconcile. There is not if every call was refused, or shown to have had no effect. */
export const hasAnythingToReconcile = ({ reconciled }: SagaRecord, steps: readonly StepOutcome[]): boolean =>
  steps.some(
    ({ record: { calls, inverses, realEffectCount: effects } }) =>
      effects > 0 ||
      calls.some(
        ({ is, times, refusals = 0 }) =>
          is !== 'not done' || refusals < times || inverses.length > 0 || reconciled?.holds === false,
      ),
  );

/** Returns whether the step's inverse has failed and not succeeded since, even if it is being tried again. */
export const hasFailedInverse = (step: StepOutcome): boolean =>
  mayHaveEffectLeft(step) && step.record.inverses.some(({ hasFailed }) => hasFailed === true);

/** Returns whether some effect of the step remains, or may remain, that no owner has accepted. */
export const mayHaveEffectLeft = ({ effect }: StepOutcome): boolean =>
  effect !== 'none' && effect !== 'reversed' && effect !== 'accepted';
