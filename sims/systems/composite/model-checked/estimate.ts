/**
 * A search that cannot fit into memory should not be started. This file estimates the number of states of a large composite
 * from three searches of smaller ones. The estimate is rough, so a search is refused only if it exceeds the limit by far.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Property } from '../../../../properties/property.ts';
import { type Act, actWithPreparingCopies, groupOf } from '../../../composite/act.ts';
import { PLAIN_SEARCH } from '../../../model-checker/search/options.ts';
import { searchingStates } from '../../../model-checker/search/search.ts';
import type { InterruptibleWork } from '../../../model-checker/slices.ts';
import { type Reductions, StateSpace } from '../../../model-checker/successors/state-space.ts';
import { compositeAssembly } from './assembly.ts';
import type { CompositeBounds } from './bounds.ts';

/** A search of fewer children that can prepare is simply tried. */
const MIN_CHILDREN = 5;
/** Each small search stops at so many states. If it gets that far, the estimate is too large anyway. */
const MAX_SAMPLE_STATES = 3_000_000;
const BYTES_PER_STATE = 40;
/** The estimate must exceed the limit by this factor before a search is refused. */
const MARGIN = 8;

export interface Estimate {
  readonly states: number;
  readonly bytes: number;
}

/** Returns an estimate only if the search is far too large for `mostBytes`. It yields the progress of its small searches. */
export function* estimatingIfTooLarge(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  properties: readonly Property[],
  options: Reductions & { readonly symmetry: boolean; readonly mostBytes: number },
): InterruptibleWork<Estimate | undefined> {
  const preparing = act.children.filter((child) => groupOf(child) === 'preparing').length;
  if (preparing < MIN_CHILDREN) return undefined;
  const sizes: number[] = [];
  for (const [children, monitors] of [
    [2, []],
    [3, []],
    [2, properties],
  ] as const) {
    const space = new StateSpace(
      compositeAssembly(draft, actWithPreparingCopies(act, children), bounds, monitors),
      options,
    );
    const explored = yield* searchingStates(space, {
      ...PLAIN_SEARCH,
      symmetry: options.symmetry,
      mostStates: MAX_SAMPLE_STATES,
    });
    if (explored.ended === 'interrupted') return undefined;
    sizes.push(explored.states);
  }
  const states = estimateOf(sizes as [number, number, number], preparing);
  const bytes = states * BYTES_PER_STATE;
  return bytes > options.mostBytes * MARGIN ? { states, bytes } : undefined;
}

/**
 * Extrapolates from three counts of states: two and three children without monitors, and two children with monitors. Each
 * further child multiplies the count as the third one does. For each child, the monitors multiply it by the square root of
 * their factor for two children.
 */
export function estimateOf([two, three, twoWithMonitors]: readonly [number, number, number], children: number): number {
  return Math.round(three * (three / two) ** (children - 3) * (twoWithMonitors / two) ** (children / 2));
}
