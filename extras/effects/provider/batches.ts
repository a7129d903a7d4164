/**
 * Detects an effects file that cannot be checked as written. A server's effect is counted once for each order. Suppose that a run without faults
 * charges `order-1-item-1` and `order-1-item-2`, as the request's field named by `same` shows. The harness cannot know whether those are intended
 * parts or duplicates, so it reports the doubt by `lookups.noteMissed`, whose last argument keeps the test from passing.
 */
import type { NameLookupLog } from '../../../conformance/harness/effects-file/lookups.ts';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import { orderFieldOfResource } from '../../../conformance/harness/mocks/matching.ts';
import type { Resource } from '../../../conformance/harness/mocks/resource.ts';

/** `resources` are the payments and other resources at the mocks at the end of a run without faults. The `subject` of each names its order. */
export function reportBatches(spec: Spec, resources: readonly Resource[], lookups: NameLookupLog): void {
  if (spec.server === undefined) return;
  for (const { name, same, atLeastOnce } of spec.effects) {
    if (same === undefined || atLeastOnce === true) continue;
    const applied = resources.filter(({ effect, state }) => effect === name && state === 'applied');
    const parts = applied.map(({ subject }) => partsOf(subject, applied)).find(({ length }) => length > 1);
    if (parts === undefined) continue;
    const seen = `without a fault, ${name} was made ${parts.length} times for one order, with "${same}" as ${parts.slice(0, 3).join(', ')}`;
    const ifParts = `If those are parts of the order, give each an effect of its own with "when", or set "atLeastOnce": true`;
    lookups.noteMissed(
      ['effects', name, 'same', 'parts'],
      `${seen}. ${ifParts}. If they are duplicates, remove "same"`,
      true,
    );
  }
}

/** Returns the values of `same`, if each names the order and no two are equal. Otherwise the copies are plain duplicates, and it returns none. */
function partsOf(order: string, applied: readonly Resource[]): readonly string[] {
  const values = applied
    .filter(({ subject }) => subject === order)
    .map((resource) => orderFieldOfResource(resource.call, resource) ?? '');
  const allNameTheOrder = order !== '' && values.every((value) => value.includes(order));
  const areDistinct = new Set(values).size === values.length;
  return allNameTheOrder && areDistinct
    ? values.map((value) => JSON.stringify(value.replaceAll(order, '{order}')))
    : [];
}
