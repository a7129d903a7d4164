/**
 * Does the arithmetic of a `sum`: an invariant that adds up the results of several queries (its *terms*), and must end as it began, such as the
 * balances of all accounts. Values are decimal numbers as text, since an amount may be too large for a double.
 */
import type { InvariantReading, TermReading } from './history.ts';

const INTEGER = /^-?\d+$/;
/** A program that counts in binary fractions is off by less than this share of its largest amount. */
const ROUNDING = 1e-12;

export const isDecimal = (text: string): boolean => /^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(text);

export function totalOf(values: readonly string[]): string {
  if (values.every((value) => INTEGER.test(value))) return String(values.reduce((sum, each) => sum + BigInt(each), 0n));
  const total = values.reduce((sum, each) => sum + Number(each), 0);
  return String(Number(total.toPrecision(15)));
}

/** Before the first action, a term that cannot be read yet counts for nothing. */
const valuesOf = (terms: readonly TermReading[] = []): readonly string[] => terms.map(({ value = '0' }) => value);

export const sumOf = (terms: readonly TermReading[]): string => totalOf(valuesOf(terms));

export const hasAllTermValues = ({ terms = [] }: InvariantReading): boolean =>
  terms.every(({ value }) => value !== undefined);

export function isBalanced(first: InvariantReading, last: InvariantReading): boolean {
  const values = [...valuesOf(first.terms), ...valuesOf(last.terms)];
  if (values.every((value) => INTEGER.test(value))) return first.value === last.value;
  const largest = Math.max(...values.map((value) => Math.abs(Number(value))));
  return Math.abs(Number(first.value) - Number(last.value)) <= ROUNDING * largest;
}

/** Returns each term with its first and its last value. The two readings have the same terms in the same order. */
export const termChangesOf = (first: InvariantReading, last: InvariantReading) =>
  (last.terms ?? []).map(({ text, at, value: to = '0' }, index) => ({
    text,
    at,
    from: first.terms?.[index]?.value ?? '0',
    to,
  }));
