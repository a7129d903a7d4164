/**
 * Checks of the limits that providers document for their requests. Each returns what is wrong, or undefined. A preset turns the
 * first such violation into its own error response, which comes before the key is looked up.
 */
import { asText, isObject, valueAtDottedName } from '../../../io/values.ts';

export interface LimitViolation {
  /** The field, as a path such as `amount.value`, or the header. */
  readonly field: string;
  readonly rule: 'length' | 'integer' | 'metadata';
  readonly message: string;
}

export function lengthViolation(field: string, value: unknown, maxLength: number): LimitViolation | undefined {
  const { length } = [...(asText(value) ?? '')];
  if (length <= maxLength) return undefined;
  return { field, rule: 'length', message: `${field} has ${length} characters, and may have ${maxLength}` };
}

/** Checks that an amount, which is in the smallest unit of its currency, is an integer of at least `least`. A missing field passes. */
export function integerViolation(fields: unknown, field: string, least?: number): LimitViolation | undefined {
  const text = asText(valueAtDottedName(fields, field));
  if (text === undefined || (/^-?\d+$/.test(text) && Number(text) >= (least ?? -Infinity))) return undefined;
  const range = least === undefined ? '' : ` from ${least}`;
  return { field, rule: 'integer', message: `${field} is "${text}", and must be an integer${range}` };
}

/** The most entries that `metadata` may have, and the most characters of a name and of a value. */
export interface MetadataLimits {
  readonly entries: number;
  readonly name: number;
  readonly value: number;
}

export function metadataViolation(fields: unknown, field: string, limits: MetadataLimits): LimitViolation | undefined {
  const metadata = valueAtDottedName(fields, field);
  const entries = Object.entries(isObject(metadata) ? metadata : {});
  if (entries.length > limits.entries)
    return {
      field,
      rule: 'metadata',
      message: `${field} has ${entries.length} entries, and may have ${limits.entries}`,
    };
  const tooLongPart = entries
    .flatMap(([name, value]) => [
      lengthViolation(`a name in ${field}`, name, limits.name),
      lengthViolation(`${field}.${name}`, value, limits.value),
    ])
    .find(Boolean);
  return tooLongPart && { ...tooLongPart, field, rule: 'metadata' };
}
