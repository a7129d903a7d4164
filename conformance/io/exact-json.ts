/** JSON whose numbers keep their digits. A double has 53 bits, and many ids have 64. */

import { compareNumber, isInteger, parse, stringify } from 'lossless-json';
import { fieldsOf } from './fields.ts';

/** An integer that a double would change. Where `JSON.stringify` writes it, it is a text with all its digits. */
export class Digits {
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

const parseKeeping = (text: string, isKept: (digits: string) => boolean, revive?: Reviver): unknown =>
  parse(text, revive, {
    parseNumber: (digits) => (isKept(digits) ? new Digits(digits) : Number(digits)),
    onDuplicateKey: ({ newValue }) => newValue,
  });

/** As `JSON.parse`, with {@link Digits}. */
export const parseExactly = (text: string, revive?: Reviver): unknown =>
  parseKeeping(text, (digits) => isInteger(digits) && digits.length > 15 && String(Number(digits)) !== digits, revive);

const isDigits = (value: unknown): boolean => value instanceof Digits;
const hasDigits = (value: unknown): boolean =>
  isDigits(value) || (typeof value === 'object' && value !== null && Object.values(value).some(hasDigits));

/** As `JSON.stringify`, and {@link Digits} are numbers again. */
export const jsonText = (value: unknown): string =>
  hasDigits(value)
    ? String(stringify(value, null, undefined, [{ test: isDigits, stringify: String }]))
    : JSON.stringify(value);

/** Some libraries print a fraction with 17 digits, which name the same double as the shortest ones do. */
function isRounded(digits: string): boolean {
  const value = Number(digits);
  const spellings = Number.isInteger(value) ? [String(value)] : [String(value), value.toPrecision(17)];
  return !Number.isFinite(value) || spellings.every((each) => compareNumber(digits, each) !== 0);
}

/** Whether `JSON.parse` changes the value of a number within a field of a JSON text. `member` is the path of the field. */
export function losesDigits(text: string, member: readonly string[]): boolean {
  /** A quick check first: only a number with 16 digits or a huge exponent can change. */
  if (!/(?<![\w."])([\d.]{16}|[\d.]+[eE][+-]?\d{3,}\b)/.test(text)) return false;
  return hasDigits(member.reduce<unknown>((value, name) => fieldsOf(value)[name], parseKeeping(text, isRounded)));
}
