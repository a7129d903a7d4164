/**
 * This file tells an operator what may be done next about a saga, and what may not, each with the reason. For example, after a payment has
 * timed out, it permits a status query, and forbids a refund until the outcome is known. `saga-view.ts` calls it for each saga that needs a
 * person. The rules must agree with those that `properties/saga/` checks.
 *
 * The command `ask` is a status query, or a request for another party's proof of a reversal. `call` retries a step, `reverse` undoes it,
 * and `accept` leaves its effect as it is. A record's `checks` are the results of its status queries, and `after` lists the steps that it
 * depends on.
 */
import type { RecoveryCommand } from '../../../properties/results/recovery.ts';
import { isCompensatingSaga } from './needs.ts';
import { whyRetryIsUnsafe } from './repeats.ts';
import type { SagaRecord } from './saga-record.ts';
import { hasAnythingToReconcile, hasFailedInverse, mayHaveEffectLeft, type StepOutcome } from './step-effect.ts';
import type { StepRules, WorkflowRules } from './workflow-rules.ts';

interface Context {
  readonly saga: SagaRecord;
  readonly steps: readonly StepOutcome[];
  readonly workflow: WorkflowRules;
  readonly owner: string | undefined;
  readonly now: number;
}

type Permission = Pick<RecoveryCommand, 'isPermitted' | 'because'>;
const permitted = (because: string): Permission => ({ isPermitted: true, because });
const forbidden = (because: string): Permission => ({ isPermitted: false, because });

/** Returns the permitted commands in the order in which they help, and then the forbidden ones. */
export function commandsOf(context: Context): readonly RecoveryCommand[] {
  const { saga, steps, owner } = context;
  const commands = [
    ...steps.flatMap((each) => statusQueryCommands(each, context)),
    ...steps.flatMap((each) => proofRequestCommands(each, context)),
    ...steps.flatMap((each) => retryCommands(each, context)),
    ...steps.filter((each) => mayHaveEffectLeft(each)).flatMap((each) => reverseCommands(each, context)),
    ...reconcileCommands(context),
    ...closeCommands(context),
    ...steps
      .filter(
        (each) =>
          each.missingProofs.length > 0 ||
          (mayHaveEffectLeft(each) && (each.isUnknown || each.isInverseUnknown || !canBeReversed(each, context))),
      )
      .map(
        ({ record }): RecoveryCommand => ({
          command: 'accept',
          step: record.step,
          ...(owner && { by: owner }),
          ...permitted('It stays as it is then. Write down who decides, by what authority, and why.'),
        }),
      ),
    ...(saga.escalated === null && saga.closed === null
      ? [
          {
            command: 'hand over',
            ...(owner && { by: owner }),
            ...permitted('Say what is unknown, and what was tried.'),
          } as const,
        ]
      : []),
  ];
  return [...commands.filter(({ isPermitted }) => isPermitted), ...commands.filter(({ isPermitted }) => !isPermitted)];
}

const rulesOf = ({ workflow }: Context, { record }: StepOutcome): StepRules | undefined =>
  workflow.steps.get(record.step);

/** Returns the key of the first open call, or else that of the last call. */
const keyOf = (calls: StepOutcome['record']['calls']): Pick<RecoveryCommand, 'key'> => {
  const key = (calls.find(({ is }) => is === 'timed out' || is === 'unanswered') ?? calls.at(-1))?.key;
  return key ? { key } : {};
};

function statusQueryCommands(each: StepOutcome, context: Context): readonly RecoveryCommand[] {
  const { record, effect, isUnknown, isInverseUnknown } = each;
  const isOfStep = isUnknown || effect === 'unknown';
  if (effect === 'accepted' || !(isOfStep || isInverseUnknown || effect === 'reversal unconfirmed')) return [];
  const { provider, canBeAsked } = rulesOf(context, each) ?? {};
  const about = isOfStep ? 'step' : 'inverse';
  const because = isOfStep
    ? 'If it did, undo it or go on. If it never will, nothing of it is left.'
    : 'If it is, go on with the next. If not, undo it under the same key.';
  return [
    {
      command: 'ask',
      about,
      step: record.step,
      ...(provider && { provider }),
      ...(record.remoteId && { remoteId: record.remoteId }),
      ...keyOf(isOfStep ? record.calls : record.inverses),
      ...(canBeAsked === false
        ? forbidden('It cannot say. Look in its records, or ask the people who run it.')
        : permitted(because)),
    },
  ];
}

/** Only the other party can give such a proof of the reversal, whatever a status query says. */
const proofRequestCommands = (each: StepOutcome, context: Context): readonly RecoveryCommand[] =>
  each.missingProofs.map((about) => {
    const { provider } = rulesOf(context, each) ?? {};
    return {
      command: 'ask',
      about,
      step: each.record.step,
      ...(provider && { provider }),
      ...(each.record.remoteId && { remoteId: each.record.remoteId }),
      ...keyOf(each.record.inverses),
      ...permitted('Keep it with the journal. Without it, its owner has to accept what may be left.'),
    };
  });

/** Offers only to retry a call that was made already, since a running saga makes the next calls itself. */
function retryCommands(each: StepOutcome, context: Context): readonly RecoveryCommand[] {
  const { record, effect, isUnknown } = each;
  if (record.calls.length === 0 || !(effect === 'unknown' || effect === 'none')) return [];
  if (context.saga.closed !== null && !isUnknown) return [];
  const rules = rulesOf(context, each);
  const again = { command: 'call', step: record.step, ...keyOf(record.calls) } as const;
  const against = whyRetryIsUnsafe(record.calls, record, context.workflow, context.now);
  if (against !== undefined) return [{ ...again, ...forbidden(against) }];
  if (isUnknown)
    return [
      {
        ...again,
        ...(rules?.remembersKeys === true && !each.mayHaveActedTwice
          ? permitted('Only under the same key: its service remembers it, so there is no second effect.')
          : forbidden('It may have taken effect already. Ask first, or it happens twice.')),
      },
    ];
  const times = record.calls.reduce((sum, each) => sum + each.times, 0);
  if (context.steps.some(({ record: { inverses } }) => inverses.length > 0)) return [];
  if (rules?.attempts !== undefined && times >= rules.attempts)
    return [{ ...again, ...forbidden(`Its ${rules.attempts} attempts are used up.`) }];
  if (record.calls.at(-1)?.isSpent === true) {
    const fresh = { command: 'call', step: record.step } as const;
    return record.checks.at(-1)?.status === 'absent'
      ? [{ ...fresh, ...permitted('It has had no effect. Use a new key: an error is stored under the old one.') }]
      : [{ ...again, ...forbidden('An error is stored under the key. Ask first; if it is absent, use a new key.') }];
  }
  return [{ ...again, ...permitted('It has had no effect. Use the same key.') }];
}

/** Returns the calls of the inverse whose keys can be used again: they have neither bounced nor a stored error. */
const usableInverses = ({ record: { inverses, bouncedKeys = [] } }: StepOutcome): StepOutcome['record']['inverses'] =>
  inverses.filter(({ key, isSpent }) => !bouncedKeys.includes(key) && isSpent !== true);

function reverseCommands(each: StepOutcome, context: Context): readonly RecoveryCommand[] {
  const { saga, steps } = context;
  if (!isCompensatingSaga(saga, steps) && !each.isUnknown) return [];
  return [{ command: 'reverse', step: each.record.step, ...keyOf(usableInverses(each)), ...mayReverse(each, context) }];
}

function mayReverse(each: StepOutcome, context: Context): Permission {
  const { record, effect, isUnknown, isInverseUnknown } = each;
  const { saga, steps, workflow } = context;
  const rules = rulesOf(context, each);
  if (isUnknown) return forbidden('Nothing shows that there is an effect to undo. Ask first.');
  if (rules?.hasInverse === false) return forbidden('Nothing undoes it. Its owner decides.');
  const dependent = steps.find((other) => other.record.after.includes(record.step) && mayHaveEffectLeft(other));
  if (dependent !== undefined) return forbidden(`${dependent.record.step} builds on it, and is not undone yet.`);
  const stuck = steps.find((other) => hasFailedInverse(other) && other !== each);
  if (stuck !== undefined && saga.escalated === null && !workflow.continuesAfterFailedInverse)
    return forbidden(`${stuck.record.step} could not be undone. Decide about that first.`);
  if (isTooLate(each, context)) return forbidden('It is too late for that. Its owner decides.');
  if (effect === 'reversal unconfirmed')
    return forbidden('Its service has answered that it is undone. Ask whether it is.');
  const against = whyRetryIsUnsafe(record.inverses, record, workflow, context.now);
  if (against !== undefined) return forbidden(against);
  if (record.inverses.at(-1)?.isSpent === true) {
    const check = record.checks.at(-1);
    return check?.status === 'committed' && check.at >= (record.inverses.at(-1)?.lastAt ?? 0)
      ? permitted('Under a new key: an error is stored under the old one.')
      : forbidden('An error is stored under the key. Ask first; if the effect stands, use a new key.');
  }
  if (record.inverses.length > 0 && usableInverses(each).length === 0)
    return permitted('Under a new key: the one that has bounced is used up.');
  if (!isInverseUnknown)
    return permitted(
      record.inverses.length > 0 ? 'Under the same key as before.' : 'Under a key of its own, not that of the step.',
    );
  if (rules?.remembersKeys === true)
    return permitted('Only under the same key: its service remembers it, so it is undone once.');
  return forbidden('It may be undone already. Ask first, or it is undone twice.');
}

/** If no deadline is known, the sum is NaN and the comparison is false. */
const isTooLate = (each: StepOutcome, context: Context): boolean => {
  const { reversibleUntil, committedAt } = each.record;
  const { reversibleMs } = rulesOf(context, each) ?? {};
  return (reversibleUntil ?? (committedAt ?? Number.NaN) + (reversibleMs ?? Number.NaN)) < context.now;
};

/** Returns whether the step's inverse exists, is not too late, and has not failed. */
const canBeReversed = (each: StepOutcome, context: Context): boolean =>
  !each.hasLastInverseFailed && !isTooLate(each, context) && rulesOf(context, each)?.hasInverse !== false;

function reconcileCommands({ saga, steps }: Context): readonly RecoveryCommand[] {
  if (saga.closed?.as === 'success' || !isCompensatingSaga(saga, steps) || saga.reconciled?.holds === true) return [];
  const left = steps.filter((each) => mayHaveEffectLeft(each) && each.effect !== 'reversal unconfirmed');
  const command = { command: 'reconcile' } as const;
  if (left.length > 0 || !hasAnythingToReconcile(saga, steps)) return [];
  return [{ ...command, ...permitted('Compare every system with the rules of the business. Only that is a proof.') }];
}

function closeCommands({ saga, steps, owner }: Context): readonly RecoveryCommand[] {
  if (saga.closed !== null || !isCompensatingSaga(saga, steps)) return [];
  const command = { command: 'close', ...(owner && { by: owner }) } as const;
  const left = steps.filter(mayHaveEffectLeft).map(({ record }) => record.step);
  if (left.length > 0)
    return [{ ...command, ...forbidden(`Not before this is undone or accepted: ${left.join(', ')}.`) }];
  const open = steps.filter((each) => each.missingProofs.length > 0).map(({ record }) => record.step);
  if (open.length > 0)
    return [{ ...command, ...forbidden(`Not before others have shown it, too: ${open.join(', ')}.`) }];
  const isAccepted = saga.acceptance !== undefined || steps.some(({ effect }) => effect === 'accepted');
  if (isAccepted) return [{ ...command, ...permitted('As partially resolved: an owner has accepted what remains.') }];
  if (!hasAnythingToReconcile(saga, steps))
    return [{ ...command, ...permitted('As compensated: no call has had an effect.') }];
  if (saga.reconciled?.holds === true)
    return [{ ...command, ...permitted('As compensated: nothing is left, and that was checked.') }];
  return [{ ...command, ...forbidden('Not before every system was read again.') }];
}
