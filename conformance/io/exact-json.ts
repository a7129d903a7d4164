/**
 * Reads and writes JSON without changing long integers. A double has 53 bits, and many ids have 64, so `JSON.parse` would turn 9007199254740993 into
 * 9007199254740992. The harness passes such ids between a program and its mocks, so `parseKeepingLongIntegers` keeps them as `LongInteger`, and
 * `stringifyKeepingLongIntegers` writes them back as numbers.
 */

import { fieldsOf } from './fields.ts';

/** An integer that a double would change. Where `JSON.stringify` writes it, it is a text with all its digits. */
export class LongInteger {
  readonly digits: string;

  constructor(digits: string) {
    this.digits = digits;
  }

  toString(): string {
    return this.digits;
  }

  toJSON(): string {
    return this.digits;
  }
}

export const hasLongInteger = (text: string): boolean => /(?<![\w."])\d{16}/.test(text);

type Reviver = (name: string, value: unknown) => unknown;

function parseKeeping(text: string, isKept: (digits: string) => boolean, revive?: Reviver): unknown {
  return JSON.parse(text, (name, value: unknown, context: { readonly source?: string }) => {
    const digits = typeof value === 'number' ? context.source : undefined;
    const exact = digits !== undefined && isKept(digits) ? new LongInteger(digits) : value;
    return revive === undefined ? exact : revive(name, exact);
  });
}

const isChangedInteger = (digits: string): boolean => /^-?\d{16,}$/.test(digits) && String(Number(digits)) !== digits;

/** Like `JSON.parse`, but an integer that a double would change becomes {@link LongInteger}. */
export const parseKeepingLongIntegers = (text: string, revive?: Reviver): unknown =>
  parseKeeping(text, isChangedInteger, revive);

const isDigits = (value: unknown): boolean => value instanceof LongInteger;
const hasDigits = (value: unknown): boolean =>
  isDigits(value) || (typeof value === 'object' && value !== null && Object.values(value).some(hasDigits));

/** `toJSON` has already made a text of the value, so this replacer looks at the field itself. */
function withRawDigits(this: Readonly<Record<string, unknown>>, name: string, value: unknown): unknown {
  return isDigits(this[name]) ? JSON.rawJSON(String(value)) : value;
}

/** Like `JSON.stringify`, but a {@link LongInteger} is written as a number again. */
export const stringifyKeepingLongIntegers = (value: unknown): string =>
  JSON.stringify(value, hasDigits(value) ? withRawDigits : undefined);

/** One spelling for each magnitude: `12.50` and `1.25e1` both become `125e-1`. */
function normalized(number: string): string {
  const [, whole = '', fraction = '', exponent = '0'] = /(\d+)\.?(\d*)(?:e(.+))?/i.exec(number) ?? [];
  const digits = `${whole}${fraction}`.replace(/^0+/, '');
  const significant = digits.replace(/0+$/, '');
  const trailingZeros = digits.length - significant.length;
  return significant === '' ? '0' : `${significant}e${Number(exponent) - fraction.length + trailingZeros}`;
}

/** Some libraries print a fraction with 17 digits, which name the same double as the shortest ones do. */
function isRounded(digits: string): boolean {
  const value = Number(digits);
  const spellings = Number.isInteger(value) ? [String(value)] : [String(value), value.toPrecision(17)];
  return !Number.isFinite(value) || spellings.every((each) => normalized(each) !== normalized(digits));
}

/** Whether `JSON.parse` changes the value of a number within a field of a JSON text. `member` is the path of the field. */
export function jsonParseLosesDigits(text: string, member: readonly string[]): boolean {
  /** A quick check first: only a number with 16 digits or a huge exponent can change. */
  if (!/(?<![\w."])([\d.]{16}|[\d.]+[eE][+-]?\d{3,}\b)/.test(text)) return false;
  return hasDigits(member.reduce<unknown>((value, name) => fieldsOf(value)[name], parseKeeping(text, isRounded)));
}
