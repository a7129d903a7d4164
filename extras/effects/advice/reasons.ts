/** Turns a reason code into advice: takes its cause and fix from the table in `causes.ts`, and fills in the facts in braces. */
import { REASONS, type ReasonRow } from './causes.ts';

type ReasonCode = keyof typeof REASONS;

/**
 * The names in braces in a text, so that the compiler asks for each fact: '{call} was {reply}' gives 'call' | 'reply'. A brace that
 * a space follows begins JSON in a fix, and is no fact.
 */
type FactsIn<Text> = Text extends `${string}{${infer Name}}${infer Rest}`
  ? (Name extends ` ${string}` ? never : Name) | FactsIn<Rest>
  : never;
type FactsOf<Code extends ReasonCode> = FactsIn<(typeof REASONS)[Code]['cause' | 'fix']>;

export interface FailureAdvice {
  readonly reason: { readonly code: string; readonly facts: Readonly<Record<string, string | number>> };
  readonly cause: string;
  readonly fix: string;
}

/** Returns the advice for a code. Its `reason` keeps only those of the given facts that the cause or the fix names. */
export function advise<Code extends ReasonCode>(
  code: Code,
  given: Readonly<Record<FactsOf<Code>, string | number>>,
): FailureAdvice {
  const facts: Record<string, string | number> = {};
  const fill = (text: string) =>
    text.replace(/\{(\w+)\}/g, (_, name: FactsOf<Code> & string) => {
      facts[name] = given[name];
      return String(given[name]);
    });
  return { cause: fill(REASONS[code].cause), fix: fill(REASONS[code].fix), reason: { code, facts } };
}

/** Is like `advise`, for the code in a violation's `seen`, which the compiler cannot check. An unknown code gives `UNEXPLAINED`. */
export const adviseByCode = (code: string, facts: FailureAdvice['reason']['facts']): FailureAdvice =>
  Object.hasOwn(REASONS, code) ? advise(code as ReasonCode, facts as never) : UNEXPLAINED;

/** Whether the other reason explains this one too: a server that repeats everything also repeats after a restart. */
export function followsFrom(reason: FailureAdvice['reason'], other: FailureAdvice['reason']): boolean {
  const row = (REASONS as Readonly<Record<string, ReasonRow | undefined>>)[reason.code];
  return row?.follows === other.code;
}

export const UNEXPLAINED = advise('unexplained', {});
