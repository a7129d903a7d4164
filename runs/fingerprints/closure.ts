/**
 * Turns a function of a user's model, such as a property's condition, into data that can be digested: its code, and the values that its closure captures. So
 * `n <= MAX` gets another digest when `MAX` changes, wherever `MAX` is defined. Policies store these digests, so the output of `digestibleValueOf` must not
 * change.
 *
 * A function with the field `conditions` is our wrapper around the author's conditions, so only its `kind` and those are read. `undefinedIfThrows` returns undefined if
 * its callback throws.
 */
import assert from 'node:assert';
import util from 'node:util';
import { undefinedIfThrows } from '../../conformance/io/launch/tree.ts';
import { xstate } from '../../model/composite/draft-imports.ts';
import { internalsOf } from './internals.ts';

type Scope = Readonly<Record<string, unknown>>;

const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|(["'`])(?:\\[\s\S]|(?!\1)[^\\])*\1|\\.|[\w$]+|\S/g;
/** Matches a variable with the fields that are read from it, such as `limits.max`. */
const USE = /(?<![\p{ID_Continue}$]|[^.]\.)[\p{ID_Start}$_][\p{ID_Continue}$]*(?:\.[\p{ID_Continue}$]+)*/gu;
const COMMENT = /^\/[/*]/;
/** These library functions are not read. Their code differs between versions of Node.js and of this package, and their meaning does not. */
const LIBRARY_FUNCTIONS = new Set<unknown>([
  assert,
  util.isDeepStrictEqual,
  ...Object.values(assert),
  ...Object.values(xstate),
]);
/** The limit of nested calls. A condition that calls a large library would otherwise lead through all of it. */
export const MAX_DEPTH = 8;

export const isLibraryFunction = (value: unknown): boolean => LIBRARY_FUNCTIONS.has(value);
export const isMachine = (object: object): boolean => 'root' in object && 'implementations' in object;

/** Splits code into tokens, so that comments, layout and the kind of quotes make no difference. */
export const tokensOf = (code: string): readonly string[] =>
  (code.match(TOKEN) ?? []).flatMap((token) => (COMMENT.test(token) ? [] : token.replace(/^'(.*)'$/s, '"$1"')));

/** Returns the scopes that a function closes over, innermost first and without the global one. */
function scopesOf(code: unknown): readonly Scope[] {
  const scopes = (internalsOf(code)?.get('[[Scopes]]') ?? []) as ArrayLike<{ readonly object: Scope }>;
  return Array.from(scopes, ({ object }) => object).slice(0, -1);
}

export function namesUsedBy(code: unknown): readonly string[] {
  const text = String(code).replace(TOKEN, (token) => (COMMENT.test(token) || /^["']/.test(token) ? ' ' : token));
  return [...new Set(text.match(USE))];
}

/** Returns the captured values that a function uses. For `limits.max`, only that field counts, unless it is a method that uses `this`. */
export function capturedValuesUsedBy(code: unknown): readonly unknown[] {
  const scopes = scopesOf(code);
  return namesUsedBy(code).flatMap((use) => {
    const [name = '', ...members] = use.split('.');
    let value = scopes.find((scope) => Object.hasOwn(scope, name))?.[name];
    for (const member of members) {
      if (!Object.hasOwn(Object(value), member)) break;
      const inner: unknown = Object(value)[member];
      if (typeof inner === 'function' && /\bthis\b/.test(String(inner))) break;
      value = inner;
    }
    return value === undefined ? [] : [[use, value]];
  });
}

/** JSON that is equal for equal values. A machine is what is tested, and no part of the test. */
export function digestibleValueOf(value: unknown, seen = new Map<unknown, number>(), depth = 0): unknown {
  if (Object(value) !== value || value instanceof RegExp) return `${typeof value} ${String(value)}`;
  if (LIBRARY_FUNCTIONS.has(value) || depth > MAX_DEPTH) return 'a library';
  if (value instanceof Date) return value.getTime();
  if (seen.has(value)) return seen.get(value);
  seen.set(value, seen.size);
  const object = Object(value);
  if (isMachine(object)) return 'a machine';
  /** A getter may throw. */
  const inner = (each: unknown): unknown =>
    undefinedIfThrows(() => digestibleValueOf(each, seen, depth + Number(typeof value === 'function')));
  if (typeof value === 'function')
    return 'conditions' in value
      ? inner([object.kind, value.conditions])
      : [tokensOf(String(value)), inner(undefinedIfThrows(() => capturedValuesUsedBy(value)))];
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return [...value].map(inner);
  return Object.keys(object)
    .sort()
    .map((name) => [name, inner(object[name])]);
}
