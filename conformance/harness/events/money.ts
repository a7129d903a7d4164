/** Amounts of money, as providers count them. */

/** Both are undefined where a request does not say them, or the file counts no amounts. */
export interface Money {
  readonly amount?: number | undefined;
  readonly currency?: string | undefined;
}

/** The sum is rounded, because floating-point sums of decimals are inexact: 0.1 + 0.2 must equal 0.3. */
export const sumOf = (amounts: readonly (number | undefined)[]): number =>
  Number(amounts.reduce<number>((sum, amount = 0) => sum + amount, 0).toFixed(8));

export const isOtherCurrency = (one: Money, other: Money): boolean =>
  one.currency !== undefined &&
  other.currency !== undefined &&
  one.currency.toLowerCase() !== other.currency.toLowerCase();

export const moneyText = ({ amount, currency = '' }: Money): string => `${amount} ${currency}`.trim();
