/** These types describe what a search has found. `verification-result.ts` turns them into verdicts for a report. */
import type { StateVector } from '../state/state-vector.ts';
import type { TransitionId } from '../successors/transition-id.ts';

export interface StateSearchResult {
  readonly ended: SearchEndReason;
  /** Whether the search has used symmetry. */
  readonly symmetry: boolean;
  readonly states: number;
  /** The number of steps from all expanded states. */
  readonly edges: number;
  /** The number of those steps that lead to another state. */
  readonly changingEdges: number;
  /** The length of the longest path that the search has taken, in registry steps if it was ordered by them. */
  readonly depth: number;
  /** The size of the visited states, and of the tables that grow with them. */
  readonly bytes: number;
  /** One violation for each property that has any. */
  readonly violated: readonly SearchViolation[];
  /** The ids of the properties whose situation has come up. */
  readonly exercised: readonly string[];
  /** The ids of the properties for which some step allows both verdicts. */
  readonly unjudged: readonly string[];
  /** The transitions of the machines that some step has taken. */
  readonly transitions: ReadonlySet<TransitionId>;
}

/**
 * Why a search has ended.
 * - `complete`: it has expanded every reachable state.
 * - `found`: it has met the option `until`.
 * - `violated`: it has met the option `stopIfViolated` or `statesIfViolatedElsewhere`.
 * - `states`, `memory`: it has reached that limit.
 * - `interrupted`: its caller has stopped it.
 */
export type SearchEndReason = 'complete' | 'found' | 'violated' | 'states' | 'memory' | 'interrupted';

export interface SearchViolation {
  /** The id of the property. */
  readonly id: string;
  /** `state`: the last state violates an invariant of the option `never`. `step`: a step from the last state violates a monitor. */
  readonly kind: 'state' | 'step';
  /** The states on a path from the initial state. With symmetry, each is the representative of its class. */
  readonly states: readonly StateVector[];
}
