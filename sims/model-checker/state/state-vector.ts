/**
 * A state vector is a state of the system as integers: `[global, local of child 0, local of child 1, …]`. Each field is
 * the id under which `StateSpace` has interned that global or local state. This file owns the order of the fields.
 */

export type StateVector = Int32Array;

export const GLOBAL_FIELD = 0;
/** The children have this field and all later ones. */
export const FIRST_CHILD_FIELD = 1;

export const fieldOfChild = (child: number): number => FIRST_CHILD_FIELD + child;
export const childOfField = (field: number): number => field - FIRST_CHILD_FIELD;

export const emptyVector = (children: number): StateVector => new Int32Array(FIRST_CHILD_FIELD + children);
export const vectorOf = (globalId: number, localIds: readonly number[]): StateVector =>
  Int32Array.from([globalId, ...localIds]);

export const globalIdIn = (state: StateVector): number => state[GLOBAL_FIELD] as number;
export const localIdsIn = (state: StateVector): readonly number[] => [...state.subarray(FIRST_CHILD_FIELD)];

/** Returns a key for a `Map` or a `Set`. The main search has a faster set, in `state-store.ts`. */
export const keyOfVector = (state: StateVector): string => state.join();
