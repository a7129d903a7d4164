/**
 * Most steps depend only on the global state and on one child, so they can be computed once and cached. A step that also
 * depends on a fact about all children is cached with a guard, and is enabled only in the states where that guard holds.
 * This file packs a guard into one integer, so that it fits into the search's tables.
 */
import { type FactSet, hasFact } from '../state/facts.ts';

/** The magnitude names a fact and its composite. The sign is positive if the fact must hold, and negative if it must not. */
export type Guard = number;

/** A step with this guard is always enabled. */
export const NO_GUARD: Guard = 0;

const FACT_BITS = 5;
const FACT_MASK = (1 << FACT_BITS) - 1;

/** Returns the guard that a fact holds for the children of a composite. `fact` is an index in `Assembly.facts`. */
export const guardRequiringFact = (fact: number, composite: number): Guard => ((composite << FACT_BITS) | fact) + 1;

export const negatedGuard = (guard: Guard): Guard => 0 - guard;

const factOfGuard = (guard: Guard): number => (Math.abs(guard) - 1) & FACT_MASK;
const compositeOfGuard = (guard: Guard): number => (Math.abs(guard) - 1) >> FACT_BITS;
const isPositive = (guard: Guard): boolean => guard > 0;

/** Returns the fact that must hold under this guard. It is undefined if there is no guard, or if its fact must not hold. */
export const factRequiredBy = (guard: Guard): number | undefined =>
  isPositive(guard) ? factOfGuard(guard) : undefined;

/** `factsByComposite` has the facts that hold in the current state, for each composite. */
export function guardHolds(guard: Guard, factsByComposite: Int32Array): boolean {
  if (guard === NO_GUARD) return true;
  const facts = factsByComposite[compositeOfGuard(guard)] as FactSet;
  return hasFact(facts, factOfGuard(guard)) === isPositive(guard);
}
