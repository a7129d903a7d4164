/** The arbitrary of fault plans. It is made of fast-check's own combinators, so fast-check also shrinks it. */
import fc from 'fast-check';
import type { EntryKind, Field } from '../../sims/fault-plan/language.ts';

/** `fc.constantFrom` would shrink only to the first value, and not to every earlier one. */
const valuesOf = ({ drawn }: Field): fc.Arbitrary<unknown> => fc.nat(drawn.length - 1).map((place) => drawn[place]);

function entriesOf({ key, names, fields, mostDrawn, isUsual }: EntryKind): fc.Arbitrary<readonly object[]> {
  const values = Object.entries(fields).map(([name, field]) => [name, valuesOf(field)] as const);
  const entry = fc.record(
    { [key]: fc.constantFrom(...names), ...Object.fromEntries(values) },
    { noNullPrototype: true },
  );
  /** With a `minLength`, fast-check would keep a last entry that the failure does not need. */
  const some: fc.Arbitrary<readonly object[]> =
    mostDrawn === 1 ? fc.tuple(entry) : fc.array(entry, { maxLength: mostDrawn, size: 'max' });
  return fc.oneof(
    { withCrossShrink: true },
    { arbitrary: fc.constant([]), weight: isUsual ? 1 : 5 },
    { arbitrary: some, weight: isUsual ? 3 : 2 },
  );
}

/** This is swarm testing: a plan leaves out most kinds of entries, so that the others are dense in it and meet each other. */
export function plansOf<Entry>(kinds: readonly EntryKind[]): fc.Arbitrary<readonly Entry[]> {
  const lists = kinds.filter(({ mostDrawn }) => mostDrawn > 0).map(entriesOf);
  return fc.tuple(...lists).map((entries) => entries.flat() as Entry[]);
}
