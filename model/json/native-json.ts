/**
 * Reads JSON with `JSON.parse`, which is several times faster than `json-text.ts`, if it can be shown afterwards that
 * that reader would have read the same. In every other case that reader decides, and says what is wrong.
 * Without this path, `finality check` takes an eighth longer on a large trace.
 */
import { LIMITS } from '../input.ts';
import { type JsonObject, type JsonValue, unicodeProblem } from './canonical-json.ts';
import { type JsonRules, NAMES_OF_THE_LANGUAGE } from './json-text.ts';

/** `JSON.parse` has no limit of nesting, so it gets no text whose depth could exhaust the memory. */
const MAX_LENGTH = 1 << 16;
const [SPACE, QUOTE] = [0x20, 0x22];

/** Undefined if the text needs `readJsonText`. */
export function nativeJson(text: string, { nesting = LIMITS.nesting }: JsonRules): JsonValue | undefined {
  if (text.length > MAX_LENGTH || text.includes('\\u') || unicodeProblem(text) !== undefined) return undefined;
  let value: JsonValue;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  /** If a name stands twice, the value has fewer members than the text. */
  return membersOf(value, nesting) === maxMembersIn(text) ? value : undefined;
}

/** The colon of every member follows a quote or white space. Such a colon inside a string only raises the bound. */
function maxMembersIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf(':'); at !== -1; at = text.indexOf(':', at + 1)) {
    const before = text.charCodeAt(at - 1);
    if (before === QUOTE || before <= SPACE) count++;
  }
  return count;
}

/** The members at all levels. NaN if the value is too deep, or has a name or a number that `readJsonText` may refuse. */
function membersOf(value: JsonValue | undefined, levels: number): number {
  if (typeof value === 'number') return Math.abs(value) <= Number.MAX_SAFE_INTEGER ? 0 : Number.NaN;
  if (typeof value !== 'object' || value === null) return 0;
  if (levels < 1) return Number.NaN;
  let count = 0;
  if (Array.isArray(value)) {
    for (const item of value) count += membersOf(item, levels - 1);
    return count;
  }
  for (const name in value) {
    if (NAMES_OF_THE_LANGUAGE.includes(name)) return Number.NaN;
    const member = (value as JsonObject)[name];
    count += typeof member === 'string' ? 1 : 1 + membersOf(member, levels - 1);
  }
  return count;
}
