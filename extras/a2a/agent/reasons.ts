/**
 * Chooses the reason code (the diagnosis) for a check that an agent has failed. expectation-checker.ts calls the function that is named for the symptom, and
 * that function looks at `past`, which is what the harness had done to the task. For example, a double reversal after a kill is
 * `agent/reversed-twice-after-restart`.
 *
 * In `past`, `wasAskedEarly` means that a question came before the cancel, `hadOtherData` that a cancel lacked valid data of the extension, and `wasOver` that
 * the task had ended before its first cancel.
 */
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type AnsweredQuestion, isTransientFailure } from './answered-question.ts';
import type { SeenEffect } from './effects-probe.ts';
import { type Question, questionRowOf } from './questions.ts';
import type { TaskSequence } from './task-sequence.ts';

const isUnderAnotherKey = (question: Question): boolean =>
  questionRowOf(question).code === undefined && questionRowOf(question).subject !== undefined;
const isWrong = (question: Question): boolean =>
  questionRowOf(question).code !== undefined || question === 'without the header';

/** How a report names a question, after "a question". */
export const questionInWords = (question: Question): string =>
  question === 'as it should be' ? 'that is right' : question;

export function whyReversedTwice({ past }: TaskSequence): Reason {
  const [first] = past.questions;
  if (past.kills > 0 && !past.questions.some(isUnderAnotherKey))
    return reason('agent/reversed-twice-after-restart', {});
  if (first === 'many at once') return reason('agent/reversed-twice-at-once', {});
  return reason(
    past.questions.some(isUnderAnotherKey)
      ? 'agent/reversed-twice-under-another-key'
      : 'agent/reversed-twice-after-a-cancel',
    {},
  );
}

export function whyStatementChanged({ past }: TaskSequence, { question }: AnsweredQuestion): Reason {
  if (past.kills > 0) return reason('agent/statement-changed-after-restart', {});
  return reason(
    isUnderAnotherKey(question) ? 'agent/statement-changed-under-another-key' : 'agent/statement-changed',
    {},
  );
}

/** A valid question has got no statement. */
export function whyNoStatement({ past }: TaskSequence, asked: AnsweredQuestion): Reason | undefined {
  if (isTransientFailure(asked)) return undefined;
  if (past.kills > 0 && asked.answer?.type === 'error' && asked.answer.code === 'unknown_task')
    return reason('agent/task-lost-in-restart', {});
  return isUnderAnotherKey(asked.question) ? reason('agent/another-key-refused', {}) : undefined;
}

export function whyEffectNotListed({ past }: TaskSequence, effect: SeenEffect | undefined, end: string | null): Reason {
  if (effect?.fee === true) return reason('agent/fee-not-listed', {});
  if (past.kills > 0) return reason('agent/effect-not-listed-after-restart', {});
  if (past.wasAskedEarly) return reason('agent/effect-not-listed-after-an-early-question', {});
  return reason(
    end === 'completed' || past.wasOver ? 'agent/effect-of-a-completed-task-not-listed' : 'agent/effect-not-listed',
    {},
  );
}

export function whyEffectAfterCancel({ past }: TaskSequence): Reason {
  if (past.kills > 0) return reason('agent/effect-after-restart', {});
  return reason(
    past.hadOtherData ? 'agent/effect-after-a-cancel-with-other-data' : 'agent/effect-after-the-cancel',
    {},
  );
}

/** An effect of a task that was not revoked has been reversed. `isCurrent` is true if that is the newest task, to which the questions went. */
export function whyReversedUnrevoked({ past }: TaskSequence, isCurrent: boolean): Reason {
  if (isCurrent && past.questions.some(isWrong)) return reason('agent/reversed-by-a-wrong-question', {});
  return reason(
    isCurrent && past.wasAskedEarly ? 'agent/reversed-by-an-early-question' : 'agent/reversed-with-another-task',
    {},
  );
}

export function whyTaskNotEnded({ past }: TaskSequence): Reason | undefined {
  if (past.kills > 0) return reason('agent/no-end-after-restart', {});
  return past.hadOtherData ? reason('agent/cancel-with-other-data-refused', {}) : undefined;
}

export function whyEndChanged({ past }: TaskSequence, was: string | null, now: string): Reason {
  if (was === null) return reason('agent/stated-while-it-runs', {});
  if (past.kills > 0 && now === 'unknown') return reason('agent/task-lost-in-restart', {});
  return reason(past.kills > 0 ? 'agent/end-changed-after-restart' : 'agent/end-changed', { was, now });
}
