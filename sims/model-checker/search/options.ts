/** The options of a search, and its result. */
import type { Order } from './frontier.ts';

export interface SearchOptions {
  readonly order: Order;
  /** Sorts the tuples of the children, so that states that differ only in the order of children are equal. Exact. */
  readonly symmetry: boolean;
  /** Does not expand a state that is new to no monitor (`covered-states.ts`). Verdicts and shortest lengths stay the same. */
  readonly skipsCovered?: boolean;
  /** False: one word for every number. Tests use it to check the packing. */
  readonly packed: boolean;
  /** The search stops when it holds more states. */
  readonly mostStates: number;
  /**
   * Limit in bytes for the visited set and everything that grows with it. The search stops before it exceeds the limit.
   */
  readonly mostBytes: number;
  /** Sets of facts that must never hold at the same time. */
  readonly never: readonly { readonly id: string; readonly facts: readonly string[] }[];
  /** The search stops when each of these is violated and no shorter path to the violation is possible. */
  readonly until?: readonly string[];
  /**
   * The search stops at this number of states once one of these is violated, because a wrong draft can have many more
   * states than a correct one.
   */
  readonly ample?: { readonly states: number; readonly violated: readonly string[] };
  /**
   * Breadth first, a level with this many states is expanded whole by whole, which is faster. A complete search has the
   * same result, but for its choice among equally short paths. One that stops early has seen other states.
   */
  readonly groupedFrom?: number | undefined;
  /** Called once for every state with the number of its whole, then those of its tuples. */
  readonly visit?: (state: Int32Array) => void;
}

/** For `groupedFrom`: a smaller level gains nothing. */
export const LARGE_LEVEL = 1 << 15;

/** Searches every state without reductions. */
export const PLAIN_SEARCH: SearchOptions = {
  order: 'breadth first',
  symmetry: false,
  packed: true,
  mostStates: Number.POSITIVE_INFINITY,
  mostBytes: Number.POSITIVE_INFINITY,
  never: [],
};

/** A violation, and the states on a path to it. The last step of a `breach` starts from the last state. */
export interface Found {
  readonly id: string;
  readonly kind: 'state' | 'breach';
  readonly chain: readonly Int32Array[];
}

/**
 * Why a search ended: no states were left, it found everything that it looked for, it saw enough of a wrong draft, it
 * reached a bound, or it was interrupted.
 */
export type Ended = 'complete' | 'found' | 'ample' | 'states' | 'memory' | 'interrupted';

export interface SearchResult {
  readonly ended: Ended;
  readonly states: number;
  /** The number of enabled steps over all states, including steps that change nothing. */
  readonly edges: number;
  readonly changingEdges: number;
  /**
   * The length of the longest path taken to a state: in steps, or in registry steps if the search is ordered by them.
   */
  readonly depth: number;
  /** Bytes of the visited set and everything that grows with it. */
  readonly bytes: number;
  readonly violated: readonly Found[];
  /** Properties of the observer that were exercised. */
  readonly exercised: readonly string[];
  /** Properties for which some step allows both verdicts. */
  readonly unjudged: readonly string[];
  /** Rows of the machines' tables that some step used, as in `At`. */
  readonly took: ReadonlySet<number>;
}

export interface Progress {
  /** The current work, if it is not the search itself. */
  readonly phase?: string;
  readonly states: number;
  /** States that have not been expanded yet. */
  readonly waiting: number;
  readonly depth: number;
  readonly bytes: number;
}
