/**
 * The fast-check arbitrary of fault plans. A plan is a list of entries, such as a crash at some time. An `EntryKind` describes one kind of entry: its `names`
 * under the field `key`, its further `fields`, and how many are drawn at most. Only fast-check's own combinators are used, so fast-check also shrinks a plan.
 */
import * as fc from 'fast-check';
import type { EntryKind, Field } from '../../sims/simulator/plan-language.ts';
import { concatenated, type ListArbitrary, listOfAtMost, listWithPercentChance, plainRecord } from './lists.ts';

/** `fc.constantFrom` would shrink only to the first value, and not to every earlier one. */
const valuesOf = ({ drawn }: Field): fc.Arbitrary<unknown> => fc.nat(drawn.length - 1).map((place) => drawn[place]);

function entriesOf({ key, names, fields, mostDrawn, isUsual }: EntryKind): ListArbitrary<object> {
  const values = Object.entries(fields).map(([name, field]) => [name, valuesOf(field)] as const);
  const entry = plainRecord({ [key]: fc.constantFrom(...names), ...Object.fromEntries(values) });
  return listWithPercentChance(isUsual ? 75 : 30, mostDrawn === 1 ? fc.tuple(entry) : listOfAtMost(mostDrawn, entry));
}

/** This is swarm testing: a plan leaves out most kinds of entries, so that the others are dense in it and meet each other. */
export function plansOf<Entry>(kinds: readonly EntryKind[]): ListArbitrary<Entry> {
  const lists = kinds.filter(({ mostDrawn }) => mostDrawn > 0).map(entriesOf);
  return concatenated(...lists) as ListArbitrary<Entry>;
}
