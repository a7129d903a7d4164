/** The data of contexts and messages: plain values, arrays, objects, Sets and Maps. */
import type { PartyEvent } from './model.ts';

/** Something that is not data, such as a function or a Date. */
export class NotData extends Error {}

const isPlain = (value: object): boolean => [Object.prototype, null].includes(Object.getPrototypeOf(value));

/** Equal data, and only that, has equal text. It is also how schedules show data. */
export function dataText(value: unknown): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function' || typeof value === 'symbol') throw new NotData(`a ${typeof value}`);
  if (typeof value !== 'object' || value === null) return String(value);
  if (Array.isArray(value)) return `[${value.map(dataText).join(', ')}]`;
  if (value instanceof Set) return `Set{${[...value].map(dataText).sort().join(', ')}}`;
  if (value instanceof Map) {
    const entries = [...value].map(([key, each]) => `${dataText(key)}: ${dataText(each)}`);
    return `Map{${entries.sort().join(', ')}}`;
  }
  if (!isPlain(value)) throw new NotData(`a ${value.constructor?.name ?? 'class instance'}`);
  const fields = Object.entries(value).map(
    ([key, each]) => `${/^\w+$/.test(key) ? key : JSON.stringify(key)}: ${dataText(each)}`,
  );
  return `{${fields.sort().join(', ')}}`;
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

/**
 * A copy that cannot be changed, since many states share it. Sets, Maps and keys are sorted, so that equal data is also
 * walked through in the same order.
 */
export function sealed<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return Object.freeze(value.map(sealed)) as Value;
  const entries = (pairs: Iterable<readonly [unknown, unknown]>): (readonly [unknown, unknown])[] =>
    sortedBy([...pairs], ([key]) => key).map(([key, each]) => [sealed(key), sealed(each)]);
  if (value instanceof Set)
    return Object.defineProperties(new Set(sortedBy([...value], (each) => each).map(sealed)), NO_CHANGES) as Value;
  if (value instanceof Map) return Object.defineProperties(new Map(entries(value)), NO_CHANGES) as Value;
  return Object.freeze(Object.fromEntries(entries(Object.entries(value))));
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
