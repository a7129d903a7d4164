/** A search with all faults together is often too large. This file lists the combinations of a few faults, to be searched instead. */
import { allowOptionValue, parseAllowOption } from './allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';

function subsetsOf<Item>(items: readonly Item[], size: number): readonly (readonly Item[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, index) => subsetsOf(items.slice(index + 1), size - 1).map((rest) => [item, ...rest]));
}

/** Returns one set of bounds for each choice of `size` faults among those that `bounds` allows. A chosen fault keeps its budget. */
export function faultCombinations(bounds: CompositeBounds, size: number): readonly CompositeBounds[] {
  const faults = allowOptionValue(bounds).split(',');
  return subsetsOf(faults, size).flatMap((chosen) => {
    const allowed = parseAllowOption(chosen.join());
    return allowed.ok ? [{ ...FAULT_FREE, ...allowed.value }] : [];
  });
}
