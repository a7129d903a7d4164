/** The rows of the tables. `rules` are ids with spaces between them; a row applies if one of them is broken. */

export interface Row {
  readonly rules: readonly string[];
  /** The row applies only if this matches the lines of what was seen and of the steps. */
  readonly when?: RegExp | undefined;
  /** `when` sees no step of a party with this role: the row is about what another one did. */
  readonly ignores?: string;
}

export interface Harm extends Row {
  /** `$1` stands for the first group of `when`. */
  readonly harm: string;
}

export interface Advice extends Row {
  readonly cause: string;
  readonly fix: string;
}

export const harm = (rules: string, text: string, when?: RegExp): Harm => ({
  rules: rules.split(' '),
  harm: text,
  when,
});

export const advice = (rules: string, cause: string, fix: string): Advice => ({ rules: rules.split(' '), cause, fix });

export const adviceIf = (rules: string, when: RegExp, cause: string, fix: string): Advice => ({
  ...advice(rules, cause, fix),
  when,
});
