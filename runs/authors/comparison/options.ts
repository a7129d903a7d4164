/** What the caller of a comparison chooses, and the callbacks through which the caller follows its progress. */

import type { ClaimAnswer, ComparisonResult } from '../../../properties/results/result.ts';
import type { Concurrency } from '../../../sims/run/campaign/concurrency.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';

/** One value for each draft. The baseline comes first, and the changed draft second. */
export type Pair<T> = readonly [T, T];

export interface ComparisonOptions extends Concurrency {
  /** The number of children in a searched composite. */
  readonly children: number;
  /** The faults that `--allow` names. They are searched together, in place of one search for each kind of fault. */
  readonly allowed?: CompositeBounds | undefined;
  /** The user has given `--allow`, whatever the kind of the drafts. */
  readonly hasChosenFaults?: boolean;
  /** The user accepts the warning `never-ran`, so an untaken transition leaves no claim undecided. */
  readonly acceptsUntaken?: boolean;
  /** The limit of one search. */
  readonly mostStates: number;
  /** Whether the properties that are no claims are proved too, which finds those that only the baseline has a proof of. */
  readonly comparesProofs: boolean;
  /** The author accepts that Theorem 1 needs an honest coordinator. */
  readonly trustsCoordinator?: boolean;
  /** Whether the changed draft's list of `claims` leaves the property out, so that its author means to lose it. */
  readonly isGivenUp?: (property: string) => boolean;
  /** Receives the text of the progress line. */
  readonly show?: (text: string) => void;
  /** Is called before the first answer if the change makes every commit impossible. */
  readonly onNoCommit?: () => void;
  /** Receives each answer on a claim as soon as the answer is known. */
  readonly onAnswer?: (answer: ClaimAnswer) => void;
  /** Receives all answers, before the slower comparison of all properties starts. */
  readonly onClaims?: (answered: Pick<ComparisonResult, 'drafts' | 'claims' | 'neverTaken' | 'repairs'>) => void;
  /** A search in this thread awaits this function between two slices of work, so that Ctrl-C can be handled. */
  readonly pause?: () => Promise<unknown>;
  /** Receives a warning if no search has taken any of the changed transitions. */
  readonly idle?: (text: string) => void;
}
