/**
 * Defines `ExpectationResult`, the result of checking one expectation, and the checks that need only one answer of the agent. expectation-checker.ts calls
 * them.
 */

import type { TrialCheck } from '../../../conformance/harness/trial.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { type AnsweredQuestion, describeAnswer, isTransientFailure } from './answered-question.ts';
import { rowOf } from './questions.ts';
import { wordsOf } from './reasons.ts';

/** `saw` is the message. `clause` overrides the clause that the step names, and `harm` is a further reason code that says what damage was done. */
export type Seen = Omit<TrialCheck, 'clause'> & { readonly clause?: string; readonly harm?: Reason | undefined };
export const right = (saw: string): Seen => ({ ok: true, saw });
export const wrong = (saw: string, more: Omit<Seen, 'ok' | 'saw'> = {}): Seen => ({ ok: false, saw, ...more });

/** Marks a failure as one that more time might have avoided, if the answer is missing or is a transient failure. */
const isMissing = (asked: AnsweredQuestion | undefined) => ({
  mayBeLate: asked === undefined || isTransientFailure(asked),
});

/** Returns the failed check for a valid question that has got no statement. */
export function notStated(asked: AnsweredQuestion | undefined): Seen {
  return wrong(
    `the question is answered with ${asked === undefined ? 'nothing' : describeAnswer(asked)}`,
    isMissing(asked),
  );
}

export function codeIn(asked: AnsweredQuestion | undefined): Seen {
  const code = asked && rowOf(asked.question).code;
  if (asked?.answer?.type === 'error' && asked.answer.code === code) return right(`the code is ${code}`);
  return wrong(`the answer is ${asked === undefined ? 'nothing' : describeAnswer(asked)}, and not ${code}`, {
    ...isMissing(asked),
    reason: asked && reason('agent/wrong-code', { question: wordsOf(asked.question), code: code ?? '' }),
  });
}

export function refusalIn(asked: AnsweredQuestion | undefined): Seen {
  if (asked?.reply.kind === 'error' && asked.reply.error === 'extension required')
    return right('the question is refused with ExtensionSupportRequiredError');
  return wrong(
    `without the header the answer is ${asked === undefined ? 'nothing' : describeAnswer(asked)}, and not ExtensionSupportRequiredError`,
    isMissing(asked),
  );
}
