/**
 * Writes a value as canonical JSON (RFC 8785), which is the text that digests and signatures cover (CEF-DIG-06,
 * CEF-DIG-08). The library `canonicalize` does the writing. This file first refuses what the library would silently
 * drop or rewrite, such as undefined fields, Dates and class instances, because two different acts must never give the
 * same text.
 */
import canonicalize from 'canonicalize';
import { LIMITS, pointerOf } from '../input.ts';
import { isObjectPrototype } from './plain-object.ts';

export type JsonValue = null | boolean | number | string | readonly JsonValue[] | JsonObject;

export interface JsonObject {
  readonly [name: string]: JsonValue;
}

export const isJsonObject = (value: JsonValue | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The value is not I-JSON. This is a bug in the caller, because `parseJson` refuses such input from outside. */
export class NotIJson extends TypeError {
  /** RFC 6901 pointer to the wrong value. */
  readonly pointer: string;

  constructor(path: readonly PropertyKey[], what: string) {
    const pointer = pointerOf(path);
    super(`${pointer === '' ? 'the value' : pointer} is not I-JSON: ${what}`);
    this.name = 'NotIJson';
    this.pointer = pointer;
  }
}

/**
 * The RFC 8785 text of `value`: fields sorted by UTF-16 code units, numbers as ECMAScript prints them, no white space.
 * Throws {@link NotIJson} for NaN, infinities, bigint, undefined, functions, symbols, lone surrogates, noncharacters,
 * objects that are not plain, and nesting beyond LIMITS.nesting (which also stops circular values).
 */
export function canonicalJson(value: unknown): string {
  assertIJson(value);
  const text = canonicalize(value);
  if (text === undefined) throw new NotIJson([], 'nothing to serialise');
  return text;
}

/** Why this text is not allowed in I-JSON (RFC 7493, section 2.1), or undefined if it is. */
export function unicodeProblem(text: string): string | undefined {
  // Surrogates and noncharacters all lie above U+D7FF, and few texts reach that far.
  if (!/[\uD800-\uFFFF]/.test(text)) return undefined;
  // With the u flag a surrogate pair is one code point, so only lone surrogates match.
  if (/\p{Surrogate}/u.test(text)) return 'a lone surrogate (half of a character)';
  if (/\p{Noncharacter_Code_Point}/u.test(text)) return 'a Unicode noncharacter';
  return undefined;
}

/** The path to a value, as a linked list. It is made into an array only if the value is refused. */
interface PathNode {
  readonly within: PathNode | undefined;
  readonly name: PropertyKey;
  /** How many names lead here. */
  readonly depth: number;
}

function pathTo(node: PathNode | undefined): readonly PropertyKey[] {
  const path: PropertyKey[] = [];
  for (let each = node; each !== undefined; each = each.within) path.unshift(each.name);
  return path;
}

function assertIJson(value: unknown, node?: PathNode): void {
  const depth = node?.depth ?? 0;
  if (depth > LIMITS.nesting) throw new NotIJson([], `nested deeper than ${LIMITS.nesting} levels, or circular`);
  switch (typeof value) {
    case 'boolean':
      return;
    case 'string':
      assertIJsonText(value, node);
      return;
    case 'number':
      if (!Number.isFinite(value)) throw new NotIJson(pathTo(node), `the number ${String(value)}`);
      return;
    case 'object':
      if (value === null) return;
      if (Array.isArray(value)) {
        // A plain loop, because forEach would skip the holes of a sparse array.
        for (let at = 0; at < value.length; at += 1) {
          assertIJson(value[at], { within: node, name: at, depth: depth + 1 });
        }
        return;
      }
      assertIJsonObject(value, node);
      return;
    default:
      throw new NotIJson(pathTo(node), `a value of type ${typeof value}`);
  }
}

function assertIJsonObject(value: object, within: PathNode | undefined): void {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (!isObjectPrototype(prototype) && prototype !== null) {
    throw new NotIJson(pathTo(within), 'an object that is not plain');
  }
  if (Object.getOwnPropertySymbols(value).length > 0) {
    throw new NotIJson(pathTo(within), 'a field named by a symbol');
  }
  const depth = (within?.depth ?? 0) + 1;
  for (const [name, fieldValue] of Object.entries(value)) {
    const node = { within, name, depth };
    assertIJsonText(name, node);
    assertIJson(fieldValue, node);
  }
}

function assertIJsonText(text: string, node: PathNode | undefined): void {
  const problem = unicodeProblem(text);
  if (problem !== undefined) throw new NotIJson(pathTo(node), problem);
}
