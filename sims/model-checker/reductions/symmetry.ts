/**
 * The symmetry reduction treats two states as one if they differ only in which child has which local state. The search
 * stores one representative for all of them: the vector whose local states are sorted by id. The README of this folder
 * says why that loses no violation.
 */
import type { Assembly } from '../assembly.ts';
import { FIRST_CHILD_FIELD, localIdsIn, type StateVector } from '../state/state-vector.ts';

/** Whether a search that is asked for symmetry may use it. */
export const usesSymmetry = ({ sequenceOfLegsMatters }: Assembly, isAsked: boolean): boolean =>
  isAsked && sequenceOfLegsMatters !== true;

/** Turns a state into its representative, in place. Insertion sort is fastest here, as the ids are few and nearly sorted. */
export function sortChildren(state: StateVector): void {
  for (let unsorted = FIRST_CHILD_FIELD + 1; unsorted < state.length; unsorted++) {
    const localId = state[unsorted] as number;
    let field = unsorted;
    for (; field > FIRST_CHILD_FIELD && (state[field - 1] as number) > localId; field--)
      state[field] = state[field - 1] as number;
    state[field] = localId;
  }
}

/** Returns the representative of a state as a new vector. */
export function representativeOf(state: StateVector): StateVector {
  const representative = state.slice();
  sortChildren(representative);
  return representative;
}

/** Returns the permutation that sorting applies: child `n` of the representative is child `result[n]` of `state`. */
export function sortedOrderOf(state: StateVector): readonly number[] {
  const localIds = localIdsIn(state);
  return [...localIds.keys()].sort((a, b) => (localIds[a] as number) - (localIds[b] as number));
}
