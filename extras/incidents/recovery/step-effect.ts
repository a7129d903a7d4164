/** What the journal proves of the effect of one step. */
import type { Closure } from '../../../model/saga/observations.ts';
import type { Effect } from '../../../properties/results/recovery.ts';
import { isUnresolved } from './calls.ts';
import { isRepeatedTooLate } from './repeats.ts';
import { isKnownDone, type SagaRecord, type StepRecord } from './saga-record.ts';
import type { WorkflowRules } from './workflow-rules.ts';

/** A step of a saga with what has come of it. */
export interface StepOutcome {
  readonly record: StepRecord;
  readonly effect: Effect;
  /** Whether the outcome of the step itself, or of its inverse, is unknown. */
  readonly isUnknown: boolean;
  readonly isInverseUnknown: boolean;
  /** The last inverse failed, and no other one has worked. */
  readonly isStuck: boolean;
  /** The step may have taken effect more than once: under several keys, or as an oracle saw. */
  readonly mayBeDouble: boolean;
  /** It may have been undone more than once, or without having taken effect. */
  readonly mayBeUndoneTooOften: boolean;
  /** What others must show of its inverse, whatever was read (AMB-X02); and what of that is still open. */
  readonly closures: readonly Closure[];
  readonly open: readonly Closure[];
}

export const outcomesOf = (saga: SagaRecord, workflow: WorkflowRules): readonly StepOutcome[] => {
  /** If the journal comes with an oracle, what it has not seen did not happen. */
  const isWorldShown = [...saga.steps.values()].some(({ effects, reversed }) => effects + reversed > 0);
  return [...saga.steps.values()].map((step) => outcomeOf(saga, step, isWorldShown, workflow));
};

function outcomeOf(saga: SagaRecord, step: StepRecord, isWorldShown: boolean, workflow: WorkflowRules): StepOutcome {
  const { calls, inverses, effects, reversed } = step;
  const isUnknown = isUnresolved(calls, effects > 0);
  const isInverseUnknown = isUnresolved(inverses, reversed > 0);
  const done = Math.max(effects, calls.filter(({ is }) => is === 'done').length);
  const open = calls.filter(({ is }) => is === 'timed out' || is === 'unanswered').length;
  const effect = effectOf(saga, step, isUnknown, isInverseUnknown, isWorldShown);
  const isStuck =
    !isInverseUnknown && inverses.at(-1)?.is === 'not done' && (effect === 'stands' || effect === 'partly reversed');
  const mayBeDouble =
    done > 1 || (effects === 0 && done + open > 1) || (!isWorldShown && isRepeatedTooLate(calls, step, workflow));
  const mayBeUndoneTooOften = isWorldShown
    ? reversed > 100 * effects
    : isUndoneTooOften(step) || isRepeatedTooLate(inverses, step, workflow);
  const closures = step.closures.length > 0 ? step.closures : (workflow.steps.get(step.step)?.closures ?? []);
  const isUndone = effect === 'reversed' || effect === 'reversal unconfirmed';
  const isAccepted = (step.acceptance ?? saga.acceptance) !== undefined;
  return {
    record: step,
    effect,
    isUnknown,
    isInverseUnknown,
    isStuck,
    mayBeDouble,
    mayBeUndoneTooOften,
    closures,
    open: isUndone && !isAccepted ? closures.filter((each) => !step.proved.has(each)) : [],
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
  isWorldShown: boolean,
): Effect {
  const isAccepted = (step.acceptance ?? saga.acceptance) !== undefined;
  if (isWorldShown ? step.effects === 0 : !isKnownDone(step)) {
    if (!isUnknown) return 'none';
    return isAccepted ? 'accepted' : 'unknown';
  }
  if (isWorldShown && step.reversed >= 100 * Math.max(1, step.effects)) return 'reversed';
  if (!isWorldShown && step.isReversalShown && !isInverseUnknown) return 'reversed';
  if (isAccepted) return 'accepted';
  if (isInverseUnknown) return 'reversal unknown';
  if (isWorldShown) return step.reversed > 0 ? 'partly reversed' : 'stands';
  if (!step.inverses.some(({ is }) => is === 'done')) return isOnlyAnswered(saga, step) ? 'unknown' : 'stands';
  /** The invariants hold in a world that was read after the last call. */
  return saga.reconciled?.holds === true ? 'reversed' : 'reversal unconfirmed';
}

/** A recorder has seen a success to its end and has shown no effects, and no status query confirms the answer. */
const isOnlyAnswered = ({ isQuiet, closed }: SagaRecord, { checks }: StepRecord): boolean =>
  isQuiet && closed?.as === 'success' && !checks.some(({ status }) => status === 'committed');

/** Whether there is anything to reconcile: not if every call was refused, or shown to be finally absent. */
export const hasActed = ({ reconciled }: SagaRecord, steps: readonly StepOutcome[]): boolean =>
  steps.some(
    ({ record: { calls, inverses, effects } }) =>
      effects > 0 ||
      calls.some(
        ({ is, times, refusals = 0 }) =>
          is !== 'not done' || refusals < times || inverses.length > 0 || reconciled?.holds === false,
      ),
  );

/** Whether its inverse has failed and not worked since, even if it is being tried again. */
export const hasFailedInverse = (step: StepOutcome): boolean =>
  isLeft(step) && step.record.inverses.some(({ hasFailed }) => hasFailed === true);

/** Whether something of the step is left, or may be. */
export const isLeft = ({ effect }: StepOutcome): boolean =>
  effect !== 'none' && effect !== 'reversed' && effect !== 'accepted';
