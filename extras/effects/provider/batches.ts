/**
 * A server's effect is counted once for each order. If a run without faults makes it for several parts of one order, as `same`
 * tells them apart, the harness cannot know whether the file or the program is wrong.
 */
import type { Lookups } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { sameIn } from '../../../conformance/harness/mocks/matching.ts';
import type { Resource } from '../../../conformance/harness/mocks/resource.ts';

/** `things` are those at the end of a run without faults. */
export function reportBatches(spec: Spec, things: readonly Resource[], lookups: Lookups): void {
  if (spec.server === undefined) return;
  for (const { name, same, atLeastOnce } of spec.effects) {
    if (same === undefined || atLeastOnce === true) continue;
    const applied = things.filter(({ effect, state }) => effect === name && state === 'applied');
    const parts = applied.map(({ subject }) => partsOf(subject, applied)).find(({ length }) => length > 1);
    if (parts === undefined) continue;
    const seen = `without a fault, ${name} was made ${parts.length} times for one order, with "${same}" as ${parts.slice(0, 3).join(', ')}`;
    const ifParts = `If those are parts of the order, give each an effect of its own with "when", or set "atLeastOnce": true`;
    lookups.miss(
      ['effects', name, 'same', 'parts'],
      `${seen}. ${ifParts}. If they are duplicates, remove "same"`,
      true,
    );
  }
}

/** The values of `same`, if each names the order and no two are equal. Otherwise the copies are plain duplicates, and there are none. */
function partsOf(order: string, applied: readonly Resource[]): readonly string[] {
  const values = applied.filter(({ subject }) => subject === order).map((thing) => sameIn(thing.call, thing) ?? '');
  const allNameTheOrder = order !== '' && values.every((value) => value.includes(order));
  const areDistinct = new Set(values).size === values.length;
  return allNameTheOrder && areDistinct
    ? values.map((value) => JSON.stringify(value.replaceAll(order, '{order}')))
    : [];
}
