/**
 * RFC 8785 canonical JSON, for I-JSON (RFC 7493) only: the `Canon` of CEF-DIG-06 and CEF-DIG-08. The library
 * serializes. This file refuses what the library would silently drop or rewrite (undefined members, Dates through
 * toJSON, class instances), because two different acts must never give the same text.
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
 * The RFC 8785 text of `value`: members by UTF-16 code unit, numbers as ECMAScript prints them, no white space. Throws
 * {@link NotIJson} for NaN, infinities, bigint, undefined, functions, symbols, lone surrogates, noncharacters, objects
 * that are not plain, and nesting beyond LIMITS.nesting (which also stops circular values).
 */
export function canonicalJson(value: unknown): string {
  refuseOtherThanIJson(value);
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

/** Where a value lies. It is written as a path only if the value is refused. */
interface Place {
  readonly within: Place | undefined;
  readonly name: PropertyKey;
  /** How many names lead here. */
  readonly depth: number;
}

function pathTo(place: Place | undefined): readonly PropertyKey[] {
  const path: PropertyKey[] = [];
  for (let each = place; each !== undefined; each = each.within) path.unshift(each.name);
  return path;
}

function refuseOtherThanIJson(value: unknown, place?: Place): void {
  const depth = place?.depth ?? 0;
  if (depth > LIMITS.nesting) throw new NotIJson([], `nested deeper than ${LIMITS.nesting} levels, or circular`);
  switch (typeof value) {
    case 'boolean':
      return;
    case 'string':
      refuseText(value, place);
      return;
    case 'number':
      if (!Number.isFinite(value)) throw new NotIJson(pathTo(place), `the number ${String(value)}`);
      return;
    case 'object':
      if (value === null) return;
      if (Array.isArray(value)) {
        // A plain loop, because forEach would skip the holes of a sparse array.
        for (let at = 0; at < value.length; at += 1) {
          refuseOtherThanIJson(value[at], { within: place, name: at, depth: depth + 1 });
        }
        return;
      }
      refuseObject(value, place);
      return;
    default:
      throw new NotIJson(pathTo(place), `a value of type ${typeof value}`);
  }
}

function refuseObject(value: object, within: Place | undefined): void {
  const prototype: unknown = Object.getPrototypeOf(value);
  if (!isObjectPrototype(prototype) && prototype !== null) {
    throw new NotIJson(pathTo(within), 'an object that is not plain');
  }
  if (Object.getOwnPropertySymbols(value).length > 0) {
    throw new NotIJson(pathTo(within), 'a field named by a symbol');
  }
  const depth = (within?.depth ?? 0) + 1;
  for (const [name, member] of Object.entries(value)) {
    const place = { within, name, depth };
    refuseText(name, place);
    refuseOtherThanIJson(member, place);
  }
}

function refuseText(text: string, place: Place | undefined): void {
  const problem = unicodeProblem(text);
  if (problem !== undefined) throw new NotIJson(pathTo(place), problem);
}
