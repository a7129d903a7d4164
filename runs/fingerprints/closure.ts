/**
 * What a condition means, as data: its code, and the values that it takes from around it. `n <= MAX` is another condition
 * once `MAX` is another number, wherever that is written or computed.
 */
import assert from 'node:assert';
import type * as Inspector from 'node:inspector';
import { createRequire } from 'node:module';
import util from 'node:util';
import { attempt } from '../../io/launch/tree.ts';
import { xstate } from '../../model/composite/draft-imports.ts';

type Scope = Readonly<Record<string, unknown>>;

const TOKEN = /\/\/.*|\/\*[\s\S]*?\*\/|(["'`])(?:\\[\s\S]|(?!\1)[^\\])*\1|\\.|[\w$]+|\S/g;
/** A name that is no member, with the members that are read of it. */
const USE = /(?<![\p{ID_Continue}$]|[^.]\.)[\p{ID_Start}$_][\p{ID_Continue}$]*(?:\.[\p{ID_Continue}$]+)*/gu;
const COMMENT = /^\/[/*]/;
const HANDOVER = 'composite-finality closure';
/** Their code differs between versions of Node.js and of this package, and their meaning does not. */
const GIVEN = new Set<unknown>([assert, util.isDeepStrictEqual, ...Object.values(assert), ...Object.values(xstate)]);
/** Of calls. A condition that calls a large library would otherwise lead through all of it. */
const MAX_DEPTH = 8;

/** Without comments, layout, and the kind of quotes. */
const tokensOf = (code: string): readonly string[] =>
  (code.match(TOKEN) ?? []).flatMap((token) => (COMMENT.test(token) ? [] : token.replace(/^'(.*)'$/s, '"$1"')));

/** Innermost first, without the global one. Only the inspector shows them; within one thread it answers at once. */
function scopesOf(code: unknown): readonly Scope[] {
  if (!process.features.inspector) return [];
  const session = new (createRequire(import.meta.url)('node:inspector') as typeof Inspector).Session();
  const handover: { code: unknown; scopes: ArrayLike<{ readonly object: Scope }> } = { code, scopes: [] };
  const there = `process["${HANDOVER}"]`;
  Reflect.set(process, HANDOVER, handover);
  session.connect();
  session.post('Runtime.evaluate', { expression: `${there}.code` }, (_, { result: { objectId = '' } }) =>
    session.post('Runtime.getProperties', { objectId, ownProperties: true }, (_error, properties) => {
      const scopes = properties?.internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value;
      const functionDeclaration = `function () { ${there}.scopes = this; }`;
      if (scopes !== undefined)
        session.post('Runtime.callFunctionOn', { objectId: scopes.objectId, functionDeclaration });
    }),
  );
  session.disconnect();
  Reflect.deleteProperty(process, HANDOVER);
  return Array.from(handover.scopes, ({ object }) => object).slice(0, -1);
}

/** Of `limits.max` only that member counts, and of a module only what is used. */
function usedBy(code: unknown): readonly unknown[] {
  const scopes = scopesOf(code);
  const text = String(code).replace(TOKEN, (token) => (COMMENT.test(token) || /^["']/.test(token) ? ' ' : token));
  return [...new Set(text.match(USE))].flatMap((use) => {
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
export function meaningOf(value: unknown, seen = new Map<unknown, number>(), depth = 0): unknown {
  if (Object(value) !== value || value instanceof RegExp) return `${typeof value} ${String(value)}`;
  if (GIVEN.has(value) || depth > MAX_DEPTH) return 'a library';
  if (value instanceof Date) return value.getTime();
  if (seen.has(value)) return seen.get(value);
  seen.set(value, seen.size);
  const object = Object(value);
  if ('root' in object && 'implementations' in object) return 'a machine';
  /** A getter may throw. */
  const inner = (each: unknown): unknown =>
    attempt(() => meaningOf(each, seen, depth + Number(typeof value === 'function')));
  if (typeof value === 'function')
    return 'conditions' in value
      ? inner([object.kind, value.conditions])
      : [tokensOf(String(value)), inner(attempt(() => usedBy(value)))];
  if (Array.isArray(value) || value instanceof Map || value instanceof Set) return [...value].map(inner);
  return Object.keys(object)
    .sort()
    .map((name) => [name, inner(object[name])]);
}
