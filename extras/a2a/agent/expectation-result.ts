/**
 * Defines `ExpectationResult`, the result of checking one expectation, and the checks that need only one answer of the agent. expectation-checker.ts calls
 * them.
 */

import type { TrialCheck } from '../../../conformance/harness/trial.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type AnsweredQuestion, describeAnswer, isTransientFailure } from './answered-question.ts';
import { questionRowOf } from './questions.ts';
import { questionInWords } from './reasons.ts';

/** `saw` is the message. `clause` overrides the clause that the step names, and `harm` is a further reason code that says what damage was done. */
export type ExpectationResult = Omit<TrialCheck, 'clause'> & {
  readonly clause?: string;
  readonly harm?: Reason | undefined;
};
export const passedCheck = (saw: string): ExpectationResult => ({ ok: true, saw });
export const failedCheck = (saw: string, more: Omit<ExpectationResult, 'ok' | 'saw'> = {}): ExpectationResult => ({
  ok: false,
  saw,
  ...more,
});

/** Marks a failure as one that more time might have avoided, if the answer is missing or is a transient failure. */
const isMissing = (asked: AnsweredQuestion | undefined) => ({
  mayBeLate: asked === undefined || isTransientFailure(asked),
});

/** Returns the failed check for a valid question that has got no statement. */
export function missingStatementFailure(asked: AnsweredQuestion | undefined): ExpectationResult {
  return failedCheck(
    `the question is answered with ${asked === undefined ? 'nothing' : describeAnswer(asked)}`,
    isMissing(asked),
  );
}

export function checkErrorCode(asked: AnsweredQuestion | undefined): ExpectationResult {
  const code = asked && questionRowOf(asked.question).code;
  if (asked?.answer?.type === 'error' && asked.answer.code === code) return passedCheck(`the code is ${code}`);
  return failedCheck(`the answer is ${asked === undefined ? 'nothing' : describeAnswer(asked)}, and not ${code}`, {
    ...isMissing(asked),
    reason: asked && reason('agent/wrong-code', { question: questionInWords(asked.question), code: code ?? '' }),
  });
}

export function checkRefusedWithoutHeader(asked: AnsweredQuestion | undefined): ExpectationResult {
  if (asked?.reply.kind === 'error' && asked.reply.error === 'extension required')
    return passedCheck('the question is refused with ExtensionSupportRequiredError');
  return failedCheck(
    `without the header the answer is ${asked === undefined ? 'nothing' : describeAnswer(asked)}, and not ExtensionSupportRequiredError`,
    isMissing(asked),
  );
}
