/** The data of contexts and messages: plain values, arrays, objects, Sets and Maps. */
import type { PartyEvent } from './model.ts';

/** Something that is not data, such as a function or a Date. */
export class NotData extends Error {}

const isPlain = (value: object): boolean => [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Sealed values whose order counts. */
const ORDERED = new WeakSet<object>();

/** Equal data, and only that, has equal text. It is also how schedules show data. */
export function dataText(value: unknown, keepsOrder = false): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function' || typeof value === 'symbol') throw new NotData(`a ${typeof value}`);
  if (typeof value !== 'object' || value === null) return String(value);
  const textOf = (each: unknown): string => dataText(each, keepsOrder);
  const listed = (items: string[]): string =>
    `{${(keepsOrder || ORDERED.has(value) ? items : items.sort()).join(', ')}}`;
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  if (value instanceof Set) return `Set${listed([...value].map(textOf))}`;
  if (value instanceof Map) return `Map${listed([...value].map(([key, each]) => `${textOf(key)}: ${textOf(each)}`))}`;
  if (!isPlain(value)) throw new NotData(`a ${value.constructor?.name ?? 'class instance'}`);
  let text = '';
  for (const [key, label] of labelsOf(Object.keys(value), keepsOrder || ORDERED.has(value)))
    text += `${text === '' ? '' : ', '}${label}${textOf(Reflect.get(value, key))}`;
  return `{${text}}`;
}

/** What is nested more deeply may be a cycle. */
const MAX_COMPARED_DEPTH = 32;

/**
 * True only if the two are the same object, or equal data apart from the order of Sets, Maps and keys. It builds no text, and so is
 * much faster than comparing those. It may be false for equal data, such as Sets of objects.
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

type Labels = readonly (readonly [key: string, label: string])[];

/** Most objects have the keys of the one before. */
let last: { readonly keys: readonly string[]; readonly given: Labels; readonly sorted: Labels } = {
  keys: [],
  given: [],
  sorted: [],
};

function labelsOf(keys: readonly string[], keepsOrder: boolean): Labels {
  if (keys.length !== last.keys.length || keys.some((key, index) => key !== last.keys[index])) {
    const given = keys.map((key) => [key, `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: `] as const);
    last = { keys, given, sorted: given.toSorted(([, a], [, b]) => (a < b ? -1 : 1)) };
  }
  return keepsOrder ? last.given : last.sorted;
}

/** A copy in which every string and key that is in `names` is replaced. */
export function renamed<Value>(value: Value, names: ReadonlyMap<string, string>): Value {
  const copy = (each: unknown): unknown => {
    if (typeof each === 'string') return names.get(each) ?? each;
    if (typeof each !== 'object' || each === null) return each;
    if (Array.isArray(each)) return each.map(copy);
    if (each instanceof Set) return new Set([...each].map(copy));
    if (each instanceof Map) return new Map([...each].map(([key, inner]) => [copy(key), copy(inner)]));
    return Object.fromEntries(Object.entries(each).map(([key, inner]) => [copy(key), copy(inner)]));
  };
  return copy(value) as Value;
}

const refuseChange = (): never => {
  throw new TypeError('a Set or Map of a context or message is read only: make a new one');
};
const NO_CHANGES = Object.fromEntries(
  ['add', 'set', 'delete', 'clear'].map((method) => [method, { value: refuseChange }]),
);

type Arrange = <Item>(items: Item[], keyOf: (item: Item) => unknown) => Item[];

function arranged<Value>(value: Value, arrange: Arrange | undefined): Value {
  if (typeof value !== 'object' || value === null) return value;
  const copy = (each: unknown): unknown => arranged(each, arrange);
  if (Array.isArray(value)) return Object.freeze(value.map(copy)) as Value;
  const given = value instanceof Set || value instanceof Map ? [...value.entries()] : Object.entries(value);
  const entries = (arrange?.(given, ([key]) => key) ?? given).map(([key, each]) => [copy(key), copy(each)] as const);
  const made =
    value instanceof Set || value instanceof Map
      ? Object.defineProperties(
          value instanceof Set ? new Set(entries.map(([key]) => key)) : new Map(entries),
          NO_CHANGES,
        )
      : Object.freeze(Object.fromEntries(entries));
  if (arrange === undefined) ORDERED.add(made);
  return made;
}

/**
 * A copy that cannot be changed, since many states share it. Unless their order counts, Sets, Maps and keys are sorted, so
 * that equal data is also walked through in the same order.
 */
export const sealed = <Value>(value: Value, keepsOrder = false): Value =>
  arranged(value, keepsOrder ? undefined : sortedBy);

/**
 * The same fields with their Sets, Maps and keys in another order. Variant 1 reverses all of them. The next ones reverse only
 * some, so that each two are reversed against each other in one of them. The rest rotate all alike, every other one in reverse.
 */
export function reorderedFields<Fields extends object>(fields: Fields, variant: number): Fields {
  const partial = partialOrders(fields);
  const isPartial = variant > 1 && variant <= 1 + partial;
  const common = variant === 1 ? 1 : variant - partial;
  let place = 0;
  const arrange: Arrange = (items) => {
    if (isPartial) return items.length > 1 && ((place++ >> (variant - 2)) & 1) === 1 ? items.reverse() : items;
    const turned = items.map((item, index) => items[(index + (common >> 1)) % items.length] ?? item);
    return common % 2 === 0 ? turned : turned.reverse();
  };
  return Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, arranged(value, arrange)])) as Fields;
}

/** How many variants are worth trying. Unless it `isThorough`, an object counts as having at most three keys. */
export function otherOrders(fields: object, isThorough: boolean): number {
  const common = commonOrders(fields, isThorough ? Number.POSITIVE_INFINITY : 3);
  return common === 0 ? 0 : common + partialOrders(fields);
}

/** As many as the places of the collections have bits. */
const partialOrders = (fields: object): number =>
  32 - Math.clz32(Math.max(0, collectionsIn(Object.values(fields)) - 1));

/** All orders of up to three items, and each item of a larger collection at each place. */
function commonOrders(fields: object, mostKeys: number): number {
  const of = (value: unknown): number => {
    if (typeof value !== 'object' || value === null) return 0;
    const isCollection = value instanceof Set || value instanceof Map;
    const size = isCollection ? value.size : Array.isArray(value) ? 0 : Math.min(mostKeys, Object.keys(value).length);
    return Math.max(size > 2 ? 2 * size - 1 : size - 1, commonOrders(isCollection ? [...value] : value, mostKeys));
  };
  return Math.max(0, ...Object.values(fields).map(of));
}

/** The Sets, Maps and objects that have an order, since they have more than one item. */
function collectionsIn(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const items = value instanceof Set || value instanceof Map ? [...value] : Object.values(value);
  const own = Number(items.length > 1 && !Array.isArray(value));
  return items.reduce((sum: number, item) => sum + collectionsIn(item), own);
}

function sortedBy<Item>(items: Item[], keyOf: (item: Item) => unknown): Item[] {
  const text = (item: Item): string => {
    const key = keyOf(item);
    return typeof key === 'string' ? key : dataText(key);
  };
  return items.sort((a, b) => (text(a) < text(b) ? -1 : 1));
}

/** `ACCEPT {ballot: 1}` */
export function eventText({ type, from: _, ...data }: PartyEvent): string {
  return Object.keys(data).length === 0 ? type : `${type} ${dataText(data)}`;
}
