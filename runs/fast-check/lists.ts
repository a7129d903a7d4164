/** Small fast-check combinators for the arbitraries of this folder. They make lists that are often empty, and that can always shrink to empty. */
import * as fc from 'fast-check';

export type ListArbitrary<Item> = fc.Arbitrary<readonly Item[]>;

/** The list in so many of 100 draws, and otherwise an empty one. */
export const listWithPercentChance = <Item>(percent: number, list: ListArbitrary<Item>): ListArbitrary<Item> =>
  fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant([]), weight: 100 - percent },
    { arbitrary: list, weight: percent },
  );

/** It has no `minLength`, with which fast-check would keep a last item that the failure does not need. */
export const listOfAtMost = <Item>(most: number, item: fc.Arbitrary<Item>): ListArbitrary<Item> =>
  fc.array(item, { maxLength: most, size: 'max' });

/** `concat` takes a fraction of the time of `flat`. */
export const concatenated = <Item>(...lists: readonly ListArbitrary<Item>[]): ListArbitrary<Item> =>
  fc.tuple(...lists).map((parts) => ([] as Item[]).concat(...parts));

/** An object with the usual prototype, so that fast-check prints it as JSON. */
export const plainRecord = <const Value>(
  fields: { [Name in keyof Value]: fc.Arbitrary<Value[Name]> },
): fc.Arbitrary<Value> => fc.record(fields, { noNullPrototype: true }) as fc.Arbitrary<Value>;
