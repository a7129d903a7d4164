/** The options of `finality verify` for a composite, whichever engine searches it. */
import type { ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { SearchOptions } from '../../../model-checker/search/options.ts';
import type { Reductions } from '../../../model-checker/successors/state-space.ts';

export interface VerificationOptions
  extends Reductions,
    Pick<SearchOptions, 'order' | 'symmetry' | 'packed' | 'mostStates' | 'mostBytes'> {
  /** Where Theorem 2 is checked. */
  readonly closure: ClosureScope;
  /** The limit for the graph in which Theorem 2 is checked within the bounds. */
  readonly mostGraphStates: number;
  /** The number of seeded runs. It may be 0. */
  readonly runs: number;
  /** The prover is not asked. */
  readonly searchAlone?: true;
}
