/** A `PropertySet` is a bit set of any size. Bit i stands for the property with the index i among the properties of a system. */
export type PropertySet = bigint;

export const NO_PROPERTIES: PropertySet = 0n;

export const withProperty = (set: PropertySet, index: number): PropertySet => set | (1n << BigInt(index));

export const hasProperty = (set: PropertySet, index: number): boolean => ((set >> BigInt(index)) & 1n) === 1n;

export const propertySet = (indexes: readonly number[]): PropertySet => indexes.reduce(withProperty, NO_PROPERTIES);

/** Returns the indexes in a set, in ascending order. */
export function indexesIn(set: PropertySet): readonly number[] {
  const indexes: number[] = [];
  for (let rest = set, index = 0; rest !== NO_PROPERTIES; rest >>= 1n, index++)
    if ((rest & 1n) === 1n) indexes.push(index);
  return indexes;
}
