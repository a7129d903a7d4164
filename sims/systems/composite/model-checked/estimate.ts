/**
 * Estimates how many states a search would have, from smaller composites that are explored first: without monitors up
 * to three children, with them at two. Rough, but enough to decide whether the search can succeed.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Act, groupOf, resized } from '../../../composite/act.ts';
import { PLAIN_SEARCH } from '../../../model-checker/search/options.ts';
import { exploring } from '../../../model-checker/search/search.ts';
import type { Slices } from '../../../model-checker/slices.ts';
import { type Reductions, StateSpace } from '../../../model-checker/successors/state-space.ts';
import { compositeAssembly } from './assembly.ts';
import type { CompositeBounds } from './bounds.ts';

/** The estimate is made from this number of children on. */
const LEAST = 5;
/** Limit for each small exploration. One that exceeds it shows that the search is too large. */
const MOST = 3_000_000;
const BYTES_A_STATE = 40;
/** The estimate must exceed the limit by this factor before a search is refused. */
const MARGIN = 8;

export interface Estimate {
  readonly states: number;
  readonly bytes: number;
}

/**
 * The estimate for a search that does not fit into so many bytes. Undefined if it may fit, or if no estimate was made.
 */
export function* tooLarge(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  properties: readonly Property[],
  options: Reductions & { readonly symmetry: boolean; readonly mostBytes: number },
): Slices<Estimate | undefined> {
  const preparing = act.children.filter((child) => groupOf(child) === 'preparing').length;
  if (preparing < LEAST) return undefined;
  const sizes: number[] = [];
  for (const [children, judged] of [
    [2, []],
    [3, []],
    [2, properties],
  ] as const) {
    const rows = new StateSpace(compositeAssembly(draft, resized(act, children), bounds, judged), options);
    const explored = yield* exploring(rows, { ...PLAIN_SEARCH, symmetry: options.symmetry, mostStates: MOST });
    if (explored.ended === 'interrupted') return undefined;
    sizes.push(explored.states);
  }
  const states = estimateOf(sizes as [number, number, number], preparing);
  const bytes = states * BYTES_A_STATE;
  return bytes > options.mostBytes * MARGIN ? { states, bytes } : undefined;
}

/**
 * `sizes`: states with two and with three children without monitors, and with two children with monitors. Each further
 * child multiplies the number like the third one; the monitors' factor is the root of their factor for two.
 */
export function estimateOf([two, three, judged]: readonly [number, number, number], children: number): number {
  return Math.round(three * (three / two) ** (children - 3) * (judged / two) ** (children / 2));
}
