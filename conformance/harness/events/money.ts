/** Reads, adds and compares the amounts of money in requests to a provider. An amount stays in the provider's own unit, such as cents or euros. */
import { asText, valueAtDottedName } from '../../io/values.ts';

/** Both are undefined where a request does not say them, or the file counts no amounts. */
export interface Money {
  readonly amount?: number | undefined;
  readonly currency?: string | undefined;
}

/** The sum is rounded, because floating-point sums of decimals are inexact: 0.1 + 0.2 must equal 0.3. */
export const sumOfAmounts = (amounts: readonly (number | undefined)[]): number =>
  Number(amounts.reduce<number>((sum, amount = 0) => sum + amount, 0).toFixed(8));

export const isOtherCurrency = (one: Money, other: Money): boolean =>
  one.currency !== undefined &&
  other.currency !== undefined &&
  one.currency.toLowerCase() !== other.currency.toLowerCase();

export const moneyText = ({ amount, currency = '' }: Money): string => `${amount} ${currency}`.trim();

/** Reads an amount from a number or a string. The sign is dropped, because a credit may be written with a minus. */
export function amountFrom(value: unknown): number | undefined {
  const amount = Math.abs(Number(asText(value) || Number.NaN));
  return Number.isFinite(amount) ? amount : undefined;
}

/** The names of the fields that have the money, such as `amount.value` and `amount.currency`. */
interface MoneyFields {
  readonly amount?: string | undefined;
  readonly currency?: string | undefined;
}

export const moneyIn = (fields: unknown, { amount, currency }: MoneyFields): Money => ({
  amount: amount === undefined ? undefined : amountFrom(valueAtDottedName(fields, amount)),
  currency: currency === undefined ? undefined : asText(valueAtDottedName(fields, currency)),
});
