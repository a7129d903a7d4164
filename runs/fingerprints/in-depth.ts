/**
 * Reads the parts of a condition that `closure.ts` misses: methods, getters, private and non-enumerable fields, bound arguments, and calls at any depth.
 * Policies store digests of what `closure.ts` reads, so that file cannot be extended, and this one gives a second digest.
 * A value of a kind that is not handled here makes the condition *opaque*. `system-form.ts` then digests the source files in its place.
 *
 * A function with the field `conditions` is our wrapper around the author's conditions, so only its `kind` and those are read.
 */
import { types } from 'node:util';
import { capturedValuesUsedBy, isLibraryFunction, isMachine, MAX_DEPTH, namesUsedBy, tokensOf } from './closure.ts';
import { internalsOf } from './internals.ts';

export type HiddenPartsReading =
  /** `closure.ts` reads all of it. */
  | { readonly kind: 'plain' }
  | { readonly kind: 'read'; readonly meaning: unknown }
  /** The value cannot be read. `functions` are those that were found before the reading stopped. */
  | { readonly kind: 'opaque'; readonly functions: readonly unknown[] };

const PLAIN_PROTOTYPES = new Set<unknown>([
  null,
  ...[Object, Array, Map, Set, Date, RegExp, Function].map(({ prototype }) => prototype),
  ...[async () => {}, function* () {}].map((each) => Object.getPrototypeOf(each)),
]);
const OF_EVERY_FUNCTION = new Set<PropertyKey>(['length', 'name', 'arguments', 'caller']);
/** Node.js has these among the globals that a program has set. */
const OF_NODE = /^(structuredClone|[ab]to[ab]|performance|crypto|navigator|fetch)$/;
const NATIVE = /\{\s*\[native code\]\s*\}$/;
const ARROW = /^(async\s*)?(\(|[\p{ID_Continue}$]+\s*=>)/u;
const MAX_FUNCTIONS = 300;

export function readHiddenParts(value: unknown): HiddenPartsReading {
  const reading = new Reading();
  try {
    const meaning = reading.meaningOf(value, 0);
    return reading.isPlain ? { kind: 'plain' } : { kind: 'read', meaning };
  } catch {
    return { kind: 'opaque', functions: reading.functions };
  }
}

/** Through such a name, code reaches what no scope holds. A role or a parameter may be called `process` too. */
function leadsOutside(use: string): boolean {
  const [name = '', member = ''] = use.split('.');
  if (name === 'process' || name === 'global') return member in globalThis[name];
  const isSetByProgram = Object.prototype.propertyIsEnumerable.call(globalThis, name) && !OF_NODE.test(name);
  return isSetByProgram || ['globalThis', 'eval', 'Function'].includes(name);
}

/** An arrow function has the `this` of the place where it was made, which no scope shows. */
const hasHiddenThis = (text: string, uses: readonly string[]): boolean =>
  ARROW.test(text) && uses.some((use) => /^(this|super)(\.|$)/.test(use));

function opaque(): never {
  throw new Error('this cannot be read');
}

class Reading {
  isPlain = true;
  readonly functions: unknown[] = [];
  private readonly seen = new Map<unknown, number>();

  /** Throws if the value, or anything that it leads to, is opaque. */
  meaningOf(value: unknown, depth: number): unknown {
    if (Object(value) !== value || value instanceof RegExp) return `${typeof value} ${String(value)}`;
    if (isLibraryFunction(value)) return 'a library';
    if (types.isProxy(value)) opaque();
    if (this.seen.has(value)) return this.seen.get(value);
    this.seen.set(value, this.seen.size);
    const object: object = Object(value);
    if (isMachine(object)) return 'a machine';
    if (depth > MAX_DEPTH) this.isPlain = false;
    const inner = (each: unknown): unknown => this.meaningOf(each, depth + Number(typeof value === 'function'));
    if (typeof value === 'function' && 'conditions' in value) return inner([Object(value).kind, value.conditions]);
    const contents = typeof value === 'function' ? this.codeOf(value) : itemsOf(object);
    return [contents.map(inner), this.membersOf(object).map(inner), this.inheritedBy(object).map(inner)];
  }

  /** Notes that these parts go beyond what `closure.ts` reads. */
  private beyond(parts: readonly unknown[]): readonly unknown[] {
    if (parts.length > 0) this.isPlain = false;
    return parts;
  }

  private codeOf(code: object): readonly unknown[] {
    if (this.functions.push(code) > MAX_FUNCTIONS) opaque();
    const internals = internalsOf(code) ?? opaque();
    const text = Function.prototype.toString.call(code);
    if (internals.has('[[TargetFunction]]'))
      return this.beyond(['[[TargetFunction]]', '[[BoundThis]]', '[[BoundArgs]]'].map((slot) => internals.get(slot)));
    if (NATIVE.test(text)) return [text];
    const uses = namesUsedBy(code);
    if (uses.some(leadsOutside) || hasHiddenThis(text, uses)) opaque();
    return [tokensOf(text).join(' '), ...capturedValuesUsedBy(code), ...this.beyond(privateFieldsIn(internals))];
  }

  /** Returns the names and values of an object's own properties, sorted, without those that every function or array has. */
  private membersOf(object: object): readonly unknown[] {
    const isFunction = typeof object === 'function';
    const isCollection = itemsOf(object).length > 0 || Array.isArray(object);
    const isUsual = (key: PropertyKey) =>
      isFunction
        ? OF_EVERY_FUNCTION.has(key) ||
          (key === 'prototype' && Reflect.ownKeys(Object(Object(object).prototype)).length <= 1)
        : Array.isArray(object) && (key === 'length' || /^\d+$/.test(String(key)));
    const keys = Reflect.ownKeys(object).filter((key) => !isUsual(key));
    return keys
      .sort((a, b) => (String(a) < String(b) ? -1 : 1))
      .flatMap((key) => {
        const { value, get, enumerable } = Object.getOwnPropertyDescriptor(object, key) ?? {};
        const member = [String(key), get ?? value];
        const isOrdinary = enumerable === true && get === undefined && typeof key === 'string';
        return isOrdinary && !isFunction && !isCollection ? member : this.beyond(member);
      });
  }

  /** The prototype with the methods of its class, and the private fields that the class has given it. */
  private inheritedBy(object: object): readonly unknown[] {
    const prototype = Object.getPrototypeOf(object);
    if (PLAIN_PROTOTYPES.has(prototype)) return [];
    if (typeof object === 'function') return this.beyond([prototype]);
    /** A WeakMap, a promise and the like keep their contents to themselves. */
    if (Object.hasOwn(prototype, 'constructor') && NATIVE.test(String(prototype.constructor))) opaque();
    return this.beyond([prototype, ...privateFieldsIn(internalsOf(object) ?? opaque())]);
  }
}

function itemsOf(object: object): readonly unknown[] {
  if (object instanceof Date) return [object.getTime()];
  return Array.isArray(object) || object instanceof Map || object instanceof Set ? [...object] : [];
}

const privateFieldsIn = (internals: ReadonlyMap<string, unknown>): readonly unknown[] =>
  [...internals].filter(([name]) => name.startsWith('#'));
