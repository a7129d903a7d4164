/**
 * The rows of the tables. `rules` are ids with spaces between them. A row applies if one of them is broken, and, if it has
 * codes, broken for one of these reasons. `{name}` in its texts stands for a fact of the reason.
 */
import type { ReasonCode } from '../../../properties/results/reasons/index.ts';

export interface Row {
  /** Empty if the reason is enough, whichever rule it breaks. */
  readonly rules: readonly string[];
  readonly codes?: readonly ReasonCode[];
  /** Each of these facts of the reason must have one of these values. */
  readonly when?: Readonly<Record<string, readonly string[]>>;
}

export interface Harm extends Row {
  readonly harm: string;
}

export interface Advice extends Row {
  /** Null if what is known does not tell. */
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

/** By the rule alone, so it must be true of every program that breaks it. */
export const advice = (rules: string, cause: string | null, fix: string | null): Advice => ({
  rules: rules.split(' '),
  cause,
  fix,
});

export const adviceFor = (rules: string, code: ReasonCode, cause: string, fix: string): Advice => ({
  ...advice(rules, cause, fix),
  codes: [code],
});

/** For a reason that explains any rule that breaks after it. Without a fix, the hint of the case is the fix. */
export const because = (code: ReasonCode, cause: string, fix: string | null): Advice => ({
  rules: [],
  codes: [code],
  cause,
  fix,
});

export const certain = (row: Advice): Advice => ({ ...row, isCertain: true });
