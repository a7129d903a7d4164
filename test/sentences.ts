/**
 * Patterns for the harms, causes and fixes of reports. They are made from the rows of the tables, so that no test quotes a sentence, and only
 * golden files change with its wording. Use one only to show that a sentence reaches a report. Otherwise assert the code and the facts of the reason.
 *
 * A *key* names a row by a reason code, a rule or both, as in 'HOOK-RELEASE hooks/throws'. A fact that is not given matches any short text.
 */
import { expect } from 'vitest';
import type { Circumstances } from '../properties/results/reasons/hooks.ts';
import { causeOfHooks } from '../reports/explanation/rules/hooks-causes.ts';
import { ADVICE, type ExplanationRow, HARMS } from '../reports/explanation/rules/index.ts';

export type Facts = Readonly<Record<string, string | RegExp>>;

/** Without a bound, a sentence that begins with two facts takes minutes to fail on a long report. */
const ANY_FACT = /[\s\S]{1,200}?/;

/** A string matches itself, wherever its lines are wrapped. */
const sourceOf = (part: string | RegExp): string =>
  typeof part === 'string' ? part.split(' ').map(RegExp.escape).join('\\s+') : `(?:${part.source})`;

/** Builds a regular expression around other patterns, as in pattern`Cause .*${causeOf('twice/no-key')}`. Its dot also matches a line break. */
export const pattern = (texts: TemplateStringsArray, ...parts: readonly (string | RegExp)[]): RegExp =>
  new RegExp(String.raw(texts, ...parts.map(sourceOf)), 's');

export function filled(sentence: string | null, facts: Facts = {}): RegExp {
  if (!sentence) expect.fail('the row has no such sentence');
  for (const name of Object.keys(facts))
    if (!sentence.includes(`{${name}}`)) expect.fail(`{${name}} is not in: ${sentence}`);
  const parts = sentence.split(/\{(\w+)\}/).map((part, index) => (index % 2 === 0 ? part : (facts[part] ?? ANY_FACT)));
  return new RegExp(parts.map(sourceOf).join(''));
}

/** Returns the first row of the key that asks for exactly the circumstances `wanted`. */
function rowOf<Row extends ExplanationRow>(table: readonly Row[], key: string, wanted: object = {}): Row {
  const fits = ({ rules, codes, when = {} }: Row) =>
    key.split(' ').every((id) => [...rules, ...(codes ?? [])].includes(id)) &&
    key.includes('/') === (codes !== undefined) &&
    Object.keys(when).length === Object.keys(wanted).length &&
    Object.entries(wanted).every(([name, value]) => when[name]?.includes(value));
  return table.find(fits) ?? expect.fail(`there is no row for ${key} ${JSON.stringify(wanted)}`);
}

export const harmOf = (key: string, facts?: Facts): RegExp => filled(rowOf(HARMS, key).harm, facts);
export const causeOf = (key: string, facts?: Facts): RegExp => filled(rowOf(ADVICE, key).cause, facts);
export const fixOf = (key: string, facts?: Facts): RegExp => filled(rowOf(ADVICE, key).fix, facts);

/** The cause of a failure of hooks follows from its circumstances alone, and its fix from its code and some of them. */
export const causeAfter = (circumstances: Circumstances): RegExp => filled(causeOfHooks(circumstances));
export const fixAfter = (code: string, circumstances: Partial<Circumstances>, facts?: Facts): RegExp =>
  filled(rowOf(ADVICE, code, circumstances).fix, facts);
