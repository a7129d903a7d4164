/** These options say in which order a search visits the states, which reductions it uses, and when it stops. */
import type { StateVector } from '../state/state-vector.ts';

/**
 * `breadth first` finds the paths with the fewest steps of the model checker. `registry steps` finds the paths that are
 * shortest in the unit that reports use, in which one step of the model checker may count as none, one or several.
 */
export type SearchOrder = 'breadth first' | 'depth first' | 'registry steps';

export interface StateSearchOptions {
  readonly order: SearchOrder;
  /** Treats states as one if they differ only in the order of the children (`reductions/symmetry.ts`). */
  readonly symmetry: boolean;
  /**
   * The search does not expand *covered* states. A state is covered if, for each monitor, an expanded state has the same
   * machines and the same memory of that monitor. No monitor reads another, so each finds from that earlier state all
   * that it would find from this one (`reductions/covered-states.ts`).
   */
  readonly skipsCovered?: boolean;
  /** The search skips a state that an expanded one equals, but for having used fewer faults (`reductions/spent-faults.ts`). */
  readonly skipsSpentFaults?: boolean;
  /** With this, the ids of a stored state share 32-bit words. Otherwise each id gets a word of its own, by which tests check the packing. */
  readonly packed: boolean;
  /** The search stops once it has found more states than this. */
  readonly mostStates: number;
  /** The search stops once its states, and the tables that grow with them, take more bytes than this. */
  readonly mostBytes: number;
  /** Invariants on states, in addition to the observer's properties. Each is violated where all of its facts hold at once. */
  readonly never: readonly { readonly id: string; readonly facts: readonly string[] }[];
  /** The search stops once it has a shortest path to a violation of each of these properties. */
  readonly until?: readonly string[];
  /**
   * The search stops once it has found more than `afterStates` states and a violation of one of the `properties`. A wrong
   * draft can have many more states than a correct one, and its verdict is settled anyway.
   */
  readonly stopIfViolated?: { readonly afterStates: number; readonly properties: readonly string[] };
  /** Another engine has found a violation, so the search stops beyond so many states, even without a violation of its own. */
  readonly statesIfViolatedElsewhere?: number | undefined;
  /**
   * In a breadth-first search, a level with at least so many states is expanded in groups that share their global state,
   * which is faster. That changes only the choice among equally short paths, and which states an incomplete search sees.
   */
  readonly groupedFrom?: number | undefined;
  /** The search calls this once for each state. The vector is reused after the call. */
  readonly visit?: (state: StateVector) => void;
}

/** A good value for `groupedFrom`. Grouping a smaller level gains nothing. */
export const LARGE_LEVEL = 1 << 15;

/** Searches every state, without limits and without reductions. */
export const PLAIN_SEARCH: StateSearchOptions = {
  order: 'breadth first',
  symmetry: false,
  packed: true,
  mostStates: Number.POSITIVE_INFINITY,
  mostBytes: Number.POSITIVE_INFINITY,
  never: [],
};
