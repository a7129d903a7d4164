/**
 * A fast path for reading JSON. `JSON.parse` is several times faster than the strict reader in `json-text.ts`, but
 * accepts more, such as a key that occurs twice. So its result is used only if it is certain that the strict reader
 * would have read the same. Otherwise the caller falls back on that reader, which also says what is wrong. A new rule
 * of the strict reader needs a matching test here.
 *
 * Without this path, `finality check` takes an eighth longer on a large trace.
 */
import { LIMITS } from '../input.ts';
import { type JsonObject, type JsonValue, unicodeProblem } from './canonical-json.ts';
import { FORBIDDEN_KEYS, type JsonRules } from './json-text.ts';

/** `JSON.parse` has no limit of nesting, so it gets no text whose depth could exhaust the memory. */
const MAX_LENGTH = 1 << 16;
const [SPACE, QUOTE] = [0x20, 0x22];

/** Returns the value, or undefined if the text needs the strict reader, `readJsonText`. */
export function tryNativeJsonParse(text: string, { nesting = LIMITS.nesting }: JsonRules): JsonValue | undefined {
  if (text.length > MAX_LENGTH || text.includes('\\u') || unicodeProblem(text) !== undefined) return undefined;
  let value: JsonValue;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  /** If a key occurs twice, the value has fewer fields than the text. */
  return countFields(value, nesting) === maxFieldsIn(text) ? value : undefined;
}

/**
 * Returns an upper bound on the number of fields in the text. The colon of every field follows a quote or white space.
 * Such a colon inside a string only raises the bound, and so leads to the strict reader.
 */
function maxFieldsIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(':'); at !== -1; at = text.indexOf(':', at + 1)) {
    const before = text.charCodeAt(at - 1);
    if (before === QUOTE || before <= SPACE) count++;
  }
  return count;
}

/**
 * Counts the fields at all levels. The result is NaN, which equals no count, if the value is too deep, or has a key or
 * a number that `readJsonText` may refuse.
 */
function countFields(value: JsonValue | undefined, levels: number): number {
  if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? 0 : Number.NaN;
  if (typeof value !== 'object' || value === null) return 0;
  if (levels < 1) return Number.NaN;
  let count = 0;
  if (Array.isArray(value)) {
    for (const item of value) count += countFields(item, levels - 1);
    return count;
  }
  for (const name in value) {
    if (FORBIDDEN_KEYS.includes(name)) return Number.NaN;
    const fieldValue = (value as JsonObject)[name];
    count += typeof fieldValue === 'string' ? 1 : 1 + countFields(fieldValue, levels - 1);
  }
  return count;
}
