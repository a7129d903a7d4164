/**
 * Makes copies of a context or message whose Sets, Maps and objects (its *collections*) are in another order. The
 * engine treats data that differs only in order as equal. That is wrong for a machine that takes, say, the first member
 * of a Set. So the engine repeats steps with these copies, and looks for a different result.
 *
 * There are too many orders to try all. These *variants* are tried, and they are numbered from 1:
 * - Variant 1 reverses every collection.
 * - The next variants each reverse only some collections, which exposes code that relies on two having the same order.
 * - The remaining ones rotate every collection by 1, 2, … places, first forwards and then reversed.
 *
 * For `{ a: Set{1, 2, 3}, b: Set{4, 5} }` the variants are 321 54, 123 54, 231 54, 132 45, 312 45 and 213 54.
 */
import { type Arrange, frozenCopyInOrder } from './data.ts';

/** A quick test takes every object to have at most so many keys, which saves variants. */
const KEYS_IN_QUICK_TEST = 3;

/** The number of variants of `fields`. It is 0 if no collection has more than one item. */
export function countOfOtherOrders(fields: object, isThorough: boolean): number {
  const rotations = countOfRotations(fields, isThorough ? Number.POSITIVE_INFINITY : KEYS_IN_QUICK_TEST);
  return rotations === 0 ? 0 : rotations + countOfPartialReversals(fields);
}

/** The same fields, with their collections in the order of one variant. */
export function reorderedFields<Fields extends object>(fields: Fields, variant: number): Fields {
  const arrange = arrangementOf(variant, countOfPartialReversals(fields));
  return Object.fromEntries(
    Object.entries(fields).map(([name, value]) => [name, frozenCopyInOrder(value, arrange)]),
  ) as Fields;
}

const FIRST_PARTIAL_REVERSAL = 2;

function arrangementOf(variant: number, partialReversals: number): Arrange {
  if (variant === 1) return rotation(1);
  const bit = variant - FIRST_PARTIAL_REVERSAL;
  return bit >= 0 && bit < partialReversals ? partialReversal(bit) : rotation(variant - partialReversals);
}

/** Rotation 0 is the given order. Rotation `2n` turns a collection by `n` places, and `2n + 1` is that reversed. */
function rotation(number: number): Arrange {
  const places = Math.floor(number / 2);
  const isReversed = number % 2 !== 0;
  return (items) => {
    const turned = items.map((item, index) => items[(index + places) % items.length] ?? item);
    return isReversed ? turned.reverse() : turned;
  };
}

/**
 * Numbers the collections from 0 as they come, and reverses those whose number has this bit set. Any two numbers differ
 * in some bit, so for any two collections there is a variant that reverses only one of them.
 */
function partialReversal(bit: number): Arrange {
  let nextNumber = 0;
  return (items) => {
    if (items.length < 2) return items;
    const hasBit = ((nextNumber >> bit) & 1) === 1;
    nextNumber += 1;
    return hasBit ? items.reverse() : items;
  };
}

const bitLengthOf = (number: number): number => 32 - Math.clz32(number);

/** There is one partial reversal for each bit in the number of the last collection. */
function countOfPartialReversals(fields: object): number {
  const lastNumber = Math.max(0, countOfCollections(Object.values(fields)) - 1);
  return bitLengthOf(lastNumber);
}

/** Counts the Sets, Maps and objects in `value` that have more than one item. */
function countOfCollections(value: unknown): number {
  if (typeof value !== 'object' || value === null) return 0;
  const items = value instanceof Set || value instanceof Map ? [...value] : Object.values(value);
  const isCounted = items.length > 1 && !Array.isArray(value);
  return items.reduce((sum: number, item) => sum + countOfCollections(item), Number(isCounted));
}

/**
 * Each of `size` turns can be forwards or reversed, and one of those is the given order. For three items these are all
 * orders. Two items have only one other order.
 */
const rotationsOfSize = (size: number): number => (size > 2 ? 2 * size - 1 : size - 1);

/** The number of rotations of the largest collection in `fields`. An array has none, since its order always counts. */
function countOfRotations(fields: object, mostKeys: number): number {
  const countIn = (value: unknown): number => {
    if (typeof value !== 'object' || value === null) return 0;
    if (value instanceof Set || value instanceof Map)
      return Math.max(rotationsOfSize(value.size), countOfRotations([...value], mostKeys));
    const size = Array.isArray(value) ? 0 : Math.min(mostKeys, Object.keys(value).length);
    return Math.max(rotationsOfSize(size), countOfRotations(value, mostKeys));
  };
  return Math.max(0, ...Object.values(fields).map(countIn));
}
