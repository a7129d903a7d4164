/**
 * Helpers for JSON values of unknown shape. They fill placeholders such as `{order}` in the strings of an effects file, read a field by a dotted name or a JSON
 * pointer, and parse JSON safely. A `LongInteger` is an integer that is too long for a double (`exact-json.ts`), and counts as a plain value.
 */
import { pathOf } from '../../model/input.ts';
import { parseJsonOrUndefined as parsedJson } from '../../model/lenient.ts';
import { hasLongInteger, LongInteger, parseKeepingLongIntegers, stringifyKeepingLongIntegers } from './exact-json.ts';

/** Returns the value of a placeholder, or undefined if the name is unknown. */
export type PlaceholderLookup = (name: string) => unknown;

/** `${NAME}` belongs to the shell. */
export const PLACEHOLDER = /(?<!\$)\{([\w.-]+)\}/g;

export const placeholdersIn = (text: string): readonly string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name);

/** A placeholder that `values` does not know stays as it is. */
export const textWithPlaceholdersFilled = (text: string, values: PlaceholderLookup): string =>
  text.replace(PLACEHOLDER, (whole, name: string) => String(values(name) ?? whole));

/** A string that is one placeholder becomes the value itself, so that a number stays a number. */
export function withPlaceholdersFilled(template: unknown, values: PlaceholderLookup): unknown {
  if (typeof template === 'string')
    return (
      (/^\{[\w.-]+\}$/.test(template) ? values(template.slice(1, -1)) : undefined) ??
      textWithPlaceholdersFilled(template, values)
    );
  if (Array.isArray(template)) return template.map((each) => withPlaceholdersFilled(each, values));
  if (!isObject(template)) return template;
  return Object.fromEntries(
    Object.entries(template).map(([name, each]) => [name, withPlaceholdersFilled(each, values)]),
  );
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !(value instanceof LongInteger);

export const valueAtFieldPath = (value: unknown, path: readonly string[]): unknown =>
  path.reduce((inner, name) => (isObject(inner) && Object.hasOwn(inner, name) ? inner[name] : undefined), value);

/** Returns the value at a dotted name such as `metadata.order`. */
export const valueAtDottedName = (value: unknown, dotted: string): unknown =>
  valueAtFieldPath(value, dotted.split('.'));

/** Returns the value at a JSON pointer such as `/data/0/id`. */
export const valueAtJsonPointer = (value: unknown, pointer: string): unknown =>
  valueAtFieldPath(value, pathOf(pointer));

/** Returns a copy of the value with `field` at this path. */
export function withField(value: unknown, [name, ...rest]: readonly string[], field: unknown): unknown {
  if (name === undefined) return field;
  return { ...(isObject(value) ? value : {}), [name]: withField(valueAtFieldPath(value, [name]), rest, field) };
}

/** Every string, number and boolean in a value, with its dotted name. */
export function leavesOf(value: unknown, name = ''): readonly (readonly [name: string, value: unknown])[] {
  if (!isObject(value)) return value === undefined || value === null ? [] : [[name, value]];
  return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, name === '' ? key : `${name}.${key}`));
}

export const asText = (value: unknown): string | undefined =>
  value === undefined || value === null
    ? undefined
    : isObject(value)
      ? stringifyKeepingLongIntegers(value)
      : String(value);

/** The harness reads JSON by recursion, so it refuses values that are nested deeper than this. */
export const MAX_NESTING = 256;

export function isTooDeep(value: unknown): boolean {
  let level = [value].filter(isObject);
  for (let depth = 0; depth < MAX_NESTING && level.length > 0; depth++)
    level = level.flatMap((each) => Object.values(each).filter(isObject));
  return level.length > 0;
}

export const isNestedTooDeeply = (text: string): boolean => text.length > MAX_NESTING && isTooDeep(parsedJson(text));

/** Undefined if the text is not JSON, or is nested too deeply. Integers keep their digits. */
export function parseUntrustedJson(text: string): unknown {
  const value = parsedJson(text);
  if (value === undefined || isTooDeep(value)) return undefined;
  return hasLongInteger(text) ? parseKeepingLongIntegers(text) : value;
}
