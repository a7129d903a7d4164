/**
 * Declares the rows of the tables of harms and of advice, and their constructors. A row applies if one of its rules is broken. If the row has
 * codes, the failure must also have a reason with one of those codes. The constructors take the ids of rules as one string with spaces, such
 * as `'T1 NoSplit'`. `{name}` in a text stands for a fact of the reason.
 */
import type { ReasonCode } from '../../../properties/results/reasons/index.ts';

export interface ExplanationRow {
  /** Empty if the reason is enough, whichever rule it breaks. */
  readonly rules: readonly string[];
  readonly codes?: readonly ReasonCode[];
  /** Each of these facts of the reason must have one of these values. */
  readonly when?: Readonly<Record<string, readonly string[]>>;
}

export interface Harm extends ExplanationRow {
  readonly harm: string;
}

export interface AdviceRow extends ExplanationRow {
  /** The cause is null if the rule and the code do not determine it. */
  readonly cause: string | null;
  readonly fix: string | null;
  /** The cause was seen. Any other is inferred, and is shown as likely. */
  readonly isCertain?: true;
}

export const harm = (rules: string, text: string): Harm => ({ rules: rules.split(' '), harm: text });

export const harmFor = (rules: string, codes: ReasonCode | readonly ReasonCode[], text: string): Harm => ({
  ...harm(rules, text),
  codes: [codes].flat(),
});

/** Makes advice that follows from the rule alone, so it must be true of every program that breaks the rule. */
export const advice = (rules: string, cause: string | null, fix: string | null): AdviceRow => ({
  rules: rules.split(' '),
  cause,
  fix,
});

export const adviceFor = (rules: string, code: ReasonCode, cause: string, fix: string): AdviceRow => ({
  ...advice(rules, cause, fix),
  codes: [code],
});

/** Makes advice for a reason code, whichever rule is broken. If `fix` is null, the hint of the case becomes the fix. */
export const because = (code: ReasonCode, cause: string, fix: string | null): AdviceRow => ({
  rules: [],
  codes: [code],
  cause,
  fix,
});

export const certain = (row: AdviceRow): AdviceRow => ({ ...row, isCertain: true });
