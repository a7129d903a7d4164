/**
 * These are the options of `finality verify` for a composite, whichever engine searches it. The inherited ones choose the order, the
 * reductions and the limits of the main search.
 */
import type { ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { StateSearchOptions } from '../../../model-checker/search/options.ts';
import type { Reductions } from '../../../model-checker/successors/state-space.ts';

export interface VerificationOptions
  extends Reductions,
    Pick<StateSearchOptions, 'order' | 'symmetry' | 'packed' | 'mostStates' | 'mostBytes'> {
  /** Where closure (Theorem 2) is checked: in a few small settings, within the bounds of the main search, or not at all. */
  readonly closure: ClosureScope;
  /** The graph in which closure is checked within the bounds may have so many states. */
  readonly mostGraphStates: number;
  /** So many seeded runs of the simulator are added to the search. The number may be 0. */
  readonly runs: number;
  /** With this, no property is handed to the prover, and the search checks all of them itself. */
  readonly searchAlone?: true;
}
