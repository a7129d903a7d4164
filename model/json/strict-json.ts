/**
 * The reader of untrusted JSON. It is stricter than `JSON.parse` wherever two programs could read one text as two
 * different acts, since digests need I-JSON (CEF-DIG-08). It never throws, and returns the problems instead.
 */

import { LIMITS, type Parsed, parsed, refused } from '../input.ts';
import type { JsonValue } from './canonical-json.ts';
import { type JsonRules, readJsonText } from './json-text.ts';
import { tryNativeJsonParse } from './native-json.ts';

export interface JsonLimits extends JsonRules {
  /** Maximum size in bytes; LIMITS.documentBytes by default. */
  readonly bytes?: number;
}

/**
 * Refuses: too many bytes, a byte order mark, invalid UTF-8, syntax errors and truncation (with line and column),
 * nesting beyond the limit, duplicate keys, the names `__proto__`, `constructor` and `prototype`, lone surrogates and
 * noncharacters, numbers that are not finite, integers that lose digits.
 */
export function parseJson(bytes: Uint8Array, limits: JsonLimits = {}): Parsed<JsonValue> {
  const most = limits.bytes ?? LIMITS.documentBytes;
  if (bytes.length > most) {
    return refused('', `The text has ${bytes.length} bytes; the limit is ${most}.`, 'Split it, or send less.');
  }
  if (bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf) {
    return refused('', 'The text starts with a byte order mark.', 'Save it as UTF-8 without a byte order mark.');
  }
  const text = decodeStrictUtf8(bytes);
  return text.ok ? parseJsonText(text.value, limits) : text;
}

export function parseJsonText(text: string, rules: JsonRules): Parsed<JsonValue> {
  const native = tryNativeJsonParse(text, rules);
  return native === undefined ? readJsonText(text, rules) : parsed(native);
}

/** ignoreBOM keeps a byte order mark as a character, so that the reader can refuse it. */
const newDecoder = () => new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });
const DECODER = newDecoder();

/** Refuses bytes that are not UTF-8. A code page cannot be told from the bytes, so none is guessed. */
export function decodeStrictUtf8(bytes: Uint8Array): Parsed<string> {
  try {
    return parsed(DECODER.decode(bytes));
  } catch {
    const remedy = 'Save the text as UTF-8; it may be in a code page such as Windows-1252 ("ANSI").';
    return refused('', `Byte ${firstBadByte(bytes)} is not valid UTF-8.`, remedy);
  }
}

/** Whether the first `length` bytes are valid UTF-8, apart from an incomplete last character. */
function isValidPrefix(bytes: Uint8Array, length: number): boolean {
  try {
    newDecoder().decode(bytes.subarray(0, length), { stream: true });
    return true;
  } catch {
    return false;
  }
}

/** The decoder does not say where it failed, so this finds the longest valid prefix by bisection. */
function firstBadByte(bytes: Uint8Array): number {
  let good = 0;
  let bad = bytes.length + 1;
  while (bad - good > 1) {
    const middle = Math.floor((good + bad) / 2);
    if (!isValidPrefix(bytes, middle)) bad = middle;
    else good = middle;
  }
  return good;
}
