/**
 * This file lists the reasons why a saga needs a person, the most important first. Each has a `kind` from `NEEDS`, which also gives their
 * order, and a sentence for the operator, such as "Nobody knows whether payment took effect: the call has no answer." `saga-view.ts` calls
 * it for each saga that is not settled. An empty list means that the saga is still running normally.
 *
 * A call's `times` counts its tries, and is 0 if the journal has only the intent to call. Its `lastAnswer` is the last response that left
 * the outcome open.
 */
import { NEEDS, type RecoveryDeadline, type RecoveryNeed } from '../../../properties/results/recovery.ts';
import type { KeyedCall } from './calls.ts';
import { missingProofText, type SettlementProof } from './proof.ts';
import type { SagaRecord, StepRecord } from './saga-record.ts';
import type { StepOutcome } from './step-effect.ts';

export interface SagaSituation {
  readonly saga: SagaRecord;
  readonly steps: readonly StepOutcome[];
  readonly proof: SettlementProof;
  readonly deadlines: readonly RecoveryDeadline[];
  readonly owner: string | undefined;
  /** No entry that may be about the saga is missing. */
  readonly hasAllEntries: boolean;
  /** The orchestrator has written something a short time ago, so an open call may still be under way. */
  readonly isOrchestratorActive: boolean;
}

/** An active orchestrator resolves these by itself, so they need no person yet. */
const RESOLVED_BY_ORCHESTRATOR: readonly RecoveryNeed['kind'][] = [
  'inverse unknown',
  'outcome unknown',
  'inverse unconfirmed',
  'not closed by others',
  'effects left',
];

/** Returns whether the saga has failed and must be undone: a step or an inverse shows that, or the saga is closed without success. */
export const isCompensatingSaga = (saga: SagaRecord, steps: readonly StepOutcome[]): boolean =>
  (saga.closed !== null && saga.closed.as !== 'success') ||
  steps.some(
    ({ record: { calls, inverses, isPartlyPosted: isPart } }) =>
      isPart || inverses.length > 0 || calls.at(-1)?.is === 'not done',
  );

export function needsOf(situation: SagaSituation): readonly RecoveryNeed[] {
  const { saga, isOrchestratorActive } = situation;
  const isOrchestratorInCharge = isOrchestratorActive && saga.closed === null && saga.escalated === null;
  const needs = [...situation.steps.flatMap(needsOfStep), ...needsOfSaga(situation)].filter(
    ({ kind }) => !isOrchestratorInCharge || !RESOLVED_BY_ORCHESTRATOR.includes(kind),
  );
  const rank = ({ kind }: RecoveryNeed) => NEEDS.indexOf(kind);
  const sorted = [...needs].sort((a, b) => rank(a) - rank(b));
  /** A missing owner alone is no reason to call a person. */
  return sorted.every(({ kind }) => kind === 'no owner') ? [] : sorted;
}

function needsOfStep(outcome: StepOutcome): readonly RecoveryNeed[] {
  const { record, effect } = outcome;
  const { step } = record;
  const inverse = record.inverses.at(-1);
  const call = record.calls.at(-1);
  if (effect === 'accepted') return [];
  return [
    ...when(outcome.mayHaveActedTwice, { kind: 'double effect', step, says: doubleEffectText(record) }),
    ...when(outcome.mayBeUndoneTooOften, { kind: 'double effect', step, says: undoneTooOftenText(record) }),
    ...when(outcome.isInverseUnknown, {
      kind: 'inverse unknown',
      step,
      says: `Nobody knows whether ${step} is undone: ${whyOutcomeIsUnknown(inverse)}.`,
      ...since(inverse),
    }),
    ...when(outcome.hasLastInverseFailed, {
      kind: 'inverse failed',
      step,
      says: `${step} could not be undone${inverse?.reason === undefined ? '' : `: ${inverse.reason}`}.`,
      ...since(inverse),
    }),
    ...when(outcome.isUnknown, {
      kind: 'outcome unknown',
      step,
      says: `Nobody knows whether ${step} took effect: ${whyOutcomeIsUnknown(call)}.`,
      ...since(call),
    }),
    ...when(effect === 'reversal unconfirmed', {
      kind: 'inverse unconfirmed',
      step,
      says: `Nobody has checked that ${step} is undone. That its service answered with OK does not prove it.`,
      ...since(inverse),
    }),
    ...outcome.missingProofs.map(
      (closure): RecoveryNeed => ({
        kind: 'not closed by others',
        step,
        says: missingProofText(step, closure),
        ...since(inverse),
      }),
    ),
  ];
}

function needsOfSaga(situation: SagaSituation): readonly RecoveryNeed[] {
  const { saga, steps, proof, deadlines, owner, hasAllEntries, isOrchestratorActive } = situation;
  const { closed, escalated } = saga;
  const isClosed = closed !== null && closed.as !== 'escalated';
  const stillApplied = steps.filter(
    (each) => (each.effect === 'stands' && !each.hasLastInverseFailed) || each.effect === 'partly reversed',
  );
  return [
    ...when(isClosed && proof.objections.length > 0, {
      kind: 'closed without proof',
      says: `It was closed as ${closed?.as.replace('_', ' ')}, which the journal does not prove. ${proof.objections.join(' ')}`,
      since: closed?.at ?? saga.lastAt,
    }),
    ...deadlines
      .filter(({ isPassed }) => isPassed)
      .map(
        ({ of, step, at }): RecoveryNeed => ({
          kind: 'deadline passed',
          ...(step && { step }),
          says: {
            saga: 'Its deadline has passed.',
            step: `${step} is overdue.`,
            inverse: `It is late to undo ${step}.`,
          }[of],
          since: at,
        }),
      ),
    ...when(!isClosed && isCompensatingSaga(saga, steps) && stillApplied.length > 0, {
      kind: 'effects left',
      says: `Still to be undone: ${stillApplied.map(({ record }) => record.step).join(', ')}.`,
    }),
    ...when(escalated !== null && !isClosed, {
      kind: 'with a person',
      says: `It was handed to ${escalated?.to ?? 'a person'}${escalated?.reason === undefined ? '' : `: ${escalated.reason}`}.`,
      since: escalated?.at ?? saga.lastAt,
    }),
    ...when(!isOrchestratorActive && closed === null && escalated === null, {
      kind: 'silent',
      says: 'Its orchestrator has written nothing since. Is it running?',
      since: saga.lastAt,
    }),
    ...when(!hasAllEntries && !isClosed, {
      kind: 'journal incomplete',
      says: 'Entries are missing that may be about it.',
    }),
    ...when(owner === undefined, { kind: 'no owner', says: 'The journal names no owner. Somebody must take it.' }),
  ];
}

const when = (isSo: boolean, need: RecoveryNeed): readonly RecoveryNeed[] => (isSo ? [need] : []);

const since = (call: KeyedCall | undefined): Pick<RecoveryNeed, 'since'> =>
  call === undefined ? {} : { since: call.lastAt };

const INCONCLUSIVE = {
  error: 'its service answered with an error, which may have come after the effect',
  busy: 'its service answered that an earlier call is still running',
  throttled: 'its service answered 429, which says nothing about the earlier call',
} as const;

function whyOutcomeIsUnknown(call: KeyedCall | undefined): string {
  if (call === undefined || call.times === 0) return 'it was about to be called when the journal stops';
  if (call.lastAnswer !== undefined) return INCONCLUSIVE[call.lastAnswer];
  return call.times === 1 ? 'the call has no answer' : `${call.times} calls have no answer`;
}

const doubleEffectText = ({ step, realEffectCount: effects, calls }: StepRecord): string =>
  effects > 1
    ? `${step} took effect ${effects} times.`
    : `${step} was called ${calls.length > 1 ? 'under more than one key' : 'again after its key was forgotten'}, and may have taken effect twice.`;

const undoneTooOftenText = ({ step, inverses }: StepRecord): string =>
  inverses.length > 1
    ? `${step} was undone under more than one key, and may be undone twice.`
    : `${step} may have been undone more often than it took effect.`;
