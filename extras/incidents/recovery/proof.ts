/** Whether the journal proves that a saga is over, and if not, what speaks against it. */
import type { Closure } from '../../../model/saga/observations.ts';
import type { SagaRecord } from './saga-record.ts';
import { hasActed, isLeft, type StepOutcome } from './step-effect.ts';

export interface Proof {
  readonly isSettled: boolean;
  /** Of a saga that is reported as closed: why that is not proven. */
  readonly against: readonly string[];
}

/** `isWhole`: no entry that could be about this saga is missing. */
export function proofOf(saga: SagaRecord, steps: readonly StepOutcome[], isWhole: boolean): Proof {
  const { closed } = saga;
  if (closed === null || closed.as === 'escalated') return { isSettled: false, against: [] };
  const against = [...doubts(saga, steps, isWhole), ...(closed.as === 'success' ? short(steps) : left(saga, steps))];
  return { isSettled: against.length === 0, against };
}

function doubts(saga: SagaRecord, steps: readonly StepOutcome[], isWhole: boolean): readonly string[] {
  const isAccepted = ({ effect, record }: StepOutcome) =>
    effect === 'accepted' || (saga.acceptance ?? record.acceptance) !== undefined;
  return [
    ...(saga.isStarted ? [] : ['The journal does not say which steps it has.']),
    ...(isWhole ? [] : ['Entries are missing that may be about it.']),
    ...(saga.entriesLost > 0 ? ['An entry of its journal was lost or changed.'] : []),
    ...(saga.afterEnd > 0 ? ['It went on after it was closed.'] : []),
    ...steps
      .filter((each) => (each.isUnknown || each.isInverseUnknown) && !isAccepted(each))
      .map(({ record }) => `Nobody has found out what became of ${record.step}.`),
    ...steps
      .filter((each) => each.mayBeDouble && !isAccepted(each))
      .map(({ record }) => `${record.step} may have taken effect twice.`),
    ...steps
      .filter((each) => each.mayBeUndoneTooOften && !isAccepted(each))
      .map(({ record }) => `${record.step} may have been undone too often.`),
  ];
}

const short = (steps: readonly StepOutcome[]): readonly string[] =>
  steps.flatMap(({ effect, record }) => {
    if (record.isConditional === true && effect === 'none' && record.calls.length === 0) return [];
    if (effect === 'unknown') return [`It is unknown whether ${record.step} has taken effect: no line shows it.`];
    if (effect === 'none' && record.calls.length === 0)
      return [
        `No effect of ${record.step} is shown. If it may be left out, give it "conditional": true in "saga.started".`,
      ];
    if (effect !== 'stands') return [`No effect of ${record.step} is shown.`];
    return record.isPart ? [`Only a part of ${record.step} has taken effect.`] : [];
  });

/** AMB-X02: that an effect is gone is one fact, and that others answer for it another. */
export const isOpen = (step: string, closure: Closure): string =>
  closure === 'contained'
    ? `No receipt shows that everything which ${step} has posted is undone.`
    : `The other organization has not acknowledged that ${step} is undone.`;

function left(saga: SagaRecord, steps: readonly StepOutcome[]): readonly string[] {
  const standing = steps.filter((each) => isLeft(each) && each.effect !== 'unknown');
  const isAccepted = saga.acceptance !== undefined || steps.some(({ effect }) => effect === 'accepted');
  return [
    ...standing.map(({ record, effect }) =>
      effect === 'reversal unconfirmed'
        ? `Only the answer to its inverse says that ${record.step} is reversed.`
        : `The effect of ${record.step} stands.`,
    ),
    ...steps.flatMap(({ record, open }) => open.map((closure) => isOpen(record.step, closure))),
    ...(hasActed(saga, steps) && !isAccepted && saga.reconciled?.holds !== true
      ? ['Nobody has read the systems again to see that its rules hold.']
      : []),
  ];
}
