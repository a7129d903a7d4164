/** What a comparison needs of the generic engine, which runs the drafts that add roles or properties. The caller brings it. */

import type { Draft } from '../../../model/composite/draft.ts';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import type { ClaimSearch } from '../claims/search.ts';
import type { ComparisonOptions, Pair } from './options.ts';

export interface Setup {
  readonly name: string;
  readonly search: {
    readonly act: Act;
    readonly bounds: CompositeBounds;
    /** `ends` judges liveness, and `search` all else. */
    readonly mode: 'search' | 'ends';
    /** Only the draft's own properties are judged. */
    readonly onlyOwn: boolean;
    /** The faults of the draft's roles may happen. */
    readonly ownFaults?: boolean;
  };
}

export interface GenericComparison {
  setups(drafts: Pair<Draft>, options: ComparisonOptions, onlyOwn: boolean): readonly Setup[];
  search(
    drafts: Pair<Draft>,
    setup: Setup,
    options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause' | 'allowed'>,
  ): ClaimSearch;
  seededRuns(drafts: Pair<Draft>, options: ComparisonOptions): ClaimSearch;
  /** Undefined if the comparison was stopped. */
  allProperties(
    drafts: Pair<Draft>,
    options: ComparisonOptions,
    onlyOwn: boolean,
  ): Promise<ComparisonResult | undefined>;
}

export interface CompositeOptions extends ComparisonOptions {
  readonly generic?: GenericComparison | undefined;
}

export function genericIn({ generic }: Pick<CompositeOptions, 'generic'>): GenericComparison {
  if (generic === undefined) throw new RangeError('these drafts need the generic engine');
  return generic;
}
