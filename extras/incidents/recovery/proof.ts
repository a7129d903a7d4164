/**
 * An orchestrator may report a saga as closed although its journal does not prove that end. This file lists what speaks against the
 * reported end, as sentences for the operator. For example, a saga that is closed as compensated is not settled while "The effect of
 * payment stands." `saga-view.ts` calls `proofOf` for each saga.
 */
import type { ReversalProof } from '../../../model/saga/observations.ts';
import type { SagaRecord } from './saga-record.ts';
import { hasAnythingToReconcile, mayHaveEffectLeft, type StepOutcome } from './step-effect.ts';

export interface SettlementProof {
  readonly isSettled: boolean;
  /** If the saga is reported as closed, these sentences say why that is not proven. */
  readonly objections: readonly string[];
}

/** `hasAllEntries` says that no entry that could be about this saga is missing. */
export function proofOf(saga: SagaRecord, steps: readonly StepOutcome[], hasAllEntries: boolean): SettlementProof {
  const { closed } = saga;
  if (closed === null || closed.as === 'escalated') return { isSettled: false, objections: [] };
  const against = [
    ...doubtsAboutAnyEnd(saga, steps, hasAllEntries),
    ...(closed.as === 'success' ? doubtsAboutSuccess(steps) : doubtsAboutCompensation(saga, steps)),
  ];
  return { isSettled: against.length === 0, objections: against };
}

function doubtsAboutAnyEnd(saga: SagaRecord, steps: readonly StepOutcome[], hasAllEntries: boolean): readonly string[] {
  const isAccepted = ({ effect, record }: StepOutcome) =>
    effect === 'accepted' || (saga.acceptance ?? record.acceptance) !== undefined;
  return [
    ...(saga.isStarted ? [] : ['The journal does not say which steps it has.']),
    ...(hasAllEntries ? [] : ['Entries are missing that may be about it.']),
    ...(saga.entriesLost > 0 ? ['An entry of its journal was lost or changed.'] : []),
    ...(saga.entriesAfterEnd > 0 ? ['It went on after it was closed.'] : []),
    ...steps
      .filter((each) => (each.isUnknown || each.isInverseUnknown) && !isAccepted(each))
      .map(({ record }) => `Nobody has found out what became of ${record.step}.`),
    ...steps
      .filter((each) => each.mayHaveActedTwice && !isAccepted(each))
      .map(({ record }) => `${record.step} may have taken effect twice.`),
    ...steps
      .filter((each) => each.mayBeUndoneTooOften && !isAccepted(each))
      .map(({ record }) => `${record.step} may have been undone too often.`),
  ];
}

const doubtsAboutSuccess = (steps: readonly StepOutcome[]): readonly string[] =>
  steps.flatMap(({ effect, record }) => {
    if (record.isConditional === true && effect === 'none' && record.calls.length === 0) return [];
    if (effect === 'unknown') return [`It is unknown whether ${record.step} has taken effect: no line shows it.`];
    if (effect === 'none' && record.calls.length === 0)
      return [
        `No effect of ${record.step} is shown. If it may be left out, give it "conditional": true in "saga.started".`,
      ];
    if (effect !== 'stands') return [`No effect of ${record.step} is shown.`];
    return record.isPartlyPosted ? [`Only a part of ${record.step} has taken effect.`] : [];
  });

/** Says that another party has not given its proof of a reversal. That proof is needed even if the effect is known to be gone (AMB-X02). */
export const missingProofText = (step: string, closure: ReversalProof): string =>
  closure === 'contained'
    ? `No receipt shows that everything which ${step} has posted is undone.`
    : `The other organization has not acknowledged that ${step} is undone.`;

function doubtsAboutCompensation(saga: SagaRecord, steps: readonly StepOutcome[]): readonly string[] {
  const stillApplied = steps.filter((each) => mayHaveEffectLeft(each) && each.effect !== 'unknown');
  const isAccepted = saga.acceptance !== undefined || steps.some(({ effect }) => effect === 'accepted');
  return [
    ...stillApplied.map(({ record, effect }) =>
      effect === 'reversal unconfirmed'
        ? `Only the answer to its inverse says that ${record.step} is reversed.`
        : `The effect of ${record.step} stands.`,
    ),
    ...steps.flatMap(({ record, missingProofs: open }) =>
      open.map((closure) => missingProofText(record.step, closure)),
    ),
    ...(hasAnythingToReconcile(saga, steps) && !isAccepted && saga.reconciled?.holds !== true
      ? ['Nobody has read the systems again to see that its rules hold.']
      : []),
  ];
}
