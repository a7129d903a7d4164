/**
 * The data in the contexts and messages of a user's system: plain values, arrays, objects, Sets and Maps. The engine
 * has to recognize a state that it has seen before, so this file gives data a canonical text, compares it, and makes
 * frozen copies of it. It also renames parties in data, so that the model checker can treat states as equal that differ only by swapping
 * interchangeable parties.
 *
 * The order of a Set, a Map or an object's keys usually does not count, so they are sorted. With `keepsOrder` it does.
 */

import { isObjectPrototype } from '../json/plain-object.ts';
import type { PartyEvent } from './model.ts';

/** Something that is not data, such as a function or a Date. */
export class NotData extends Error {}

function isPlain(value: object): boolean {
  const prototype = Object.getPrototypeOf(value);
  return isObjectPrototype(prototype) || prototype === null;
}

/** The results of `frozenDataCopy` that were made with `keepsOrder`. Their text is never sorted. */
const ORDERED = new WeakSet<object>();

/** A cache takes only strings up to this `length`, and is emptied once it holds so many `texts`. */
const MAX_CACHED = { length: 64, texts: 4_096 };

/** A model has few strings and keys, and a look-up is several times as fast as quoting one again. */
function cached(textOf: (given: string) => string): (given: string) => string {
  const texts = new Map<string, string>();
  return (given) => {
    if (given.length > MAX_CACHED.length) return textOf(given);
    let text = texts.get(given);
    if (text !== undefined) return text;
    if (texts.size === MAX_CACHED.texts) texts.clear();
    text = textOf(given);
    texts.set(given, text);
    return text;
  };
}

const quoted = cached((text) => JSON.stringify(text));
const labelOf = cached((key) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: `);

/** The canonical text, such as `{votes: Set{"a", "b"}}`. Only equal data has equal text. Reports show it too. */
export function dataText(value: unknown, keepsOrder = false): string {
  if (typeof value === 'string') return quoted(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function' || typeof value === 'symbol') throw new NotData(`a ${typeof value}`);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map((each) => dataText(each, keepsOrder)).join(', ')}]`;
  const isOrdered = keepsOrder || ORDERED.has(value);
  if (value instanceof Set || value instanceof Map) {
    const items = itemTexts(value, keepsOrder);
    return `${value instanceof Set ? 'Set' : 'Map'}{${(isOrdered ? items : sorted(items, itself)).join(', ')}}`;
  }
  if (!isPlain(value)) throw new NotData(`a ${value.constructor?.name ?? 'class instance'}`);
  const keys = Object.keys(value);
  let text = '';
  for (const key of isOrdered ? keys : sorted(keys, labelOf))
    text += `${text === '' ? '' : ', '}${labelOf(key)}${dataText(Object(value)[key], keepsOrder)}`;
  return `{${text}}`;
}

function itemTexts(collection: Set<unknown> | Map<unknown, unknown>, keepsOrder: boolean): string[] {
  const texts: string[] = [];
  if (collection instanceof Set) for (const item of collection) texts.push(dataText(item, keepsOrder));
  else for (const [key, item] of collection) texts.push(`${dataText(key, keepsOrder)}: ${dataText(item, keepsOrder)}`);
  return texts;
}

const itself = (text: string): string => text;

/**
 * Up to this length an insertion sort is faster than the built-in one, above all for items that are nearly in order.
 */
const MAX_INSERTED = 16;

/** Sorts `items` in place, by their texts. */
function sorted<Item>(items: Item[], textOf: (item: Item) => string): Item[] {
  if (items.length > MAX_INSERTED) return items.sort((a, b) => (textOf(a) < textOf(b) ? -1 : 1));
  for (let last = 1; last < items.length; last++) {
    const item = items[last] as Item;
    const text = textOf(item);
    let place = last;
    for (; place > 0 && text < textOf(items[place - 1] as Item); place--) items[place] = items[place - 1] as Item;
    items[place] = item;
  }
  return items;
}

/** The comparison gives up at this depth, since the data may have a cycle. */
const MAX_COMPARED_DEPTH = 32;

/**
 * True only if the two are the same object, or equal data apart from the order of Sets, Maps and keys. It builds no
 * text, and so is much faster than comparing those. It may be false for equal data, such as Sets of objects.
 */
export function isSameData(first: unknown, second: unknown, depth = 0): boolean {
  if (first === second) return true;
  if (typeof first !== 'object' || typeof second !== 'object' || first === null || second === null) return false;
  const prototype = Object.getPrototypeOf(first);
  if (prototype !== Object.getPrototypeOf(second) || depth > MAX_COMPARED_DEPTH) return false;
  if (prototype === Object.prototype) return haveSameFields(first, second, depth + 1);
  if (Array.isArray(first)) return haveSameItems(first, second as unknown[], depth + 1);
  if (first instanceof Set) return haveSameMembers(first, second as Set<unknown>);
  return first instanceof Map && haveSameEntries(first, second as Map<unknown, unknown>, depth + 1);
}

function haveSameFields(first: object, second: object, depth: number): boolean {
  const keys = Object.keys(first);
  if (keys.length !== Object.keys(second).length) return false;
  for (const key of keys)
    if (!Object.hasOwn(second, key) || !isSameData(Object(first)[key], Object(second)[key], depth)) return false;
  return true;
}

function haveSameItems(first: readonly unknown[], second: readonly unknown[], depth: number): boolean {
  if (first.length !== second.length) return false;
  for (let index = 0; index < first.length; index++) if (!isSameData(first[index], second[index], depth)) return false;
  return true;
}

function haveSameMembers(first: ReadonlySet<unknown>, second: ReadonlySet<unknown>): boolean {
  if (first.size !== second.size) return false;
  for (const member of first) if (!second.has(member)) return false;
  return true;
}

function haveSameEntries(
  first: ReadonlyMap<unknown, unknown>,
  second: ReadonlyMap<unknown, unknown>,
  depth: number,
): boolean {
  if (first.size !== second.size) return false;
  for (const [key, value] of first) if (!second.has(key) || !isSameData(value, second.get(key), depth)) return false;
  return true;
}

/** A copy in which every string and key that is in `names` is replaced. */
export function withPartiesRenamed<Value>(value: Value, names: ReadonlyMap<string, string>): Value {
  if (typeof value === 'string') return (names.get(value) ?? value) as Value;
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((each) => withPartiesRenamed(each, names)) as Value;
  if (value instanceof Set) {
    const copy = new Set<unknown>();
    for (const member of value) copy.add(withPartiesRenamed(member, names));
    return copy as Value;
  }
  const entries = value instanceof Map ? [...value] : Object.entries(value);
  const copies = entries.map(
    ([key, each]) => [withPartiesRenamed(key, names), withPartiesRenamed(each, names)] as const,
  );
  /** If two keys get the same name, the last entry wins. Which one that is must not depend on their old names. */
  const hasMergedKeys = new Set(copies.map(([key]) => key)).size < copies.length;
  if (hasMergedKeys) sorted(copies, ([, each]) => dataText(each));
  return (value instanceof Map ? new Map(copies) : Object.fromEntries(copies)) as Value;
}

const refuseChange = (): never => {
  throw new TypeError('a Set or Map of a context or message is read only: make a new one');
};
const refusing = (...methods: readonly string[]): PropertyDescriptorMap =>
  Object.fromEntries(methods.map((method) => [method, { value: refuseChange }]));
const READ_ONLY = { set: refusing('add', 'delete', 'clear'), map: refusing('set', 'delete', 'clear') };

/** Puts the items of one Set, Map or object into some order. */
export type Arrange = <Item>(items: Item[], keyOf: (item: Item) => unknown) => Item[];

/** A frozen deep copy, with each Set, Map and object in the order that `arrange` gives, or else in its own order. */
export function frozenCopyInOrder<Value>(value: Value, arrange: Arrange | undefined): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map((each) => frozenCopyInOrder(each, arrange))) as Value;
  const made = value instanceof Set ? arrangedSet(value, arrange) : arrangedEntries(value, arrange);
  if (arrange === undefined) ORDERED.add(made);
  return made as Value;
}

function arrangedSet(set: ReadonlySet<unknown>, arrange: Arrange | undefined): object {
  const given = [...set];
  const made = new Set<unknown>();
  for (const member of arrange?.(given, (each) => each) ?? given) made.add(frozenCopyInOrder(member, arrange));
  return Object.defineProperties(made, READ_ONLY.set);
}

function arrangedEntries(value: object, arrange: Arrange | undefined): object {
  const given: [unknown, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
  const inOrder = arrange?.(given, ([key]) => key) ?? given;
  const entries = inOrder.map(
    ([key, each]) => [frozenCopyInOrder(key, arrange), frozenCopyInOrder(each, arrange)] as const,
  );
  if (value instanceof Map) return Object.defineProperties(new Map(entries), READ_ONLY.map);
  return Object.freeze(Object.fromEntries(entries));
}

/**
 * A copy that cannot be changed, since many states share it. Unless their order counts, Sets, Maps and keys are sorted,
 * so that equal data is also walked through in the same order.
 */
export const frozenDataCopy = <Value>(value: Value, keepsOrder = false): Value =>
  frozenCopyInOrder(value, keepsOrder ? undefined : sortedBy);

function sortedBy<Item>(items: Item[], keyOf: (item: Item) => unknown): Item[] {
  const text = (item: Item): string => {
    const key = keyOf(item);
    return typeof key === 'string' ? key : dataText(key);
  };
  return sorted(items, text);
}

/** An event as reports show it, without its sender: `ACCEPT {ballot: 1}`. */
export function eventText({ type, from: _, ...data }: PartyEvent): string {
  return Object.keys(data).length === 0 ? type : `${type} ${dataText(data)}`;
}
