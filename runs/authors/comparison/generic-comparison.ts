/** What a comparison needs of the generic engine, which runs the drafts that add roles or properties. The caller brings it. */

import type { Draft } from '../../../model/composite/draft.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import type { ClaimSearch } from '../claims/search.ts';
import type { EditedTransitionCoverage } from '../judge/written-transitions.ts';
import type { PropertyPlan } from './judgment.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import type { Survey } from './surveys.ts';

/** A setup is the generic engine's form of a setting. Its `mode` takes the place of the setting's `judgedBy`. */
export interface GenericSearchSetting {
  readonly name: string;
  readonly search: {
    readonly act: Act;
    readonly bounds: CompositeBounds;
    /** `ends` judges liveness, and `search` all else. */
    readonly mode: 'search' | 'ends';
    /** Only the properties that the file of the searched draft adds are checked, and none of the built-in ones. */
    readonly onlyOwn: boolean;
    /** The roles that the file of the searched draft adds may have the faults that the file gives them. */
    readonly ownFaults?: boolean;
  };
}

/** The generic engine has no clock, and runs only the properties that a draft has and claims. */
export type GenericSurvey = Survey & Required<Pick<PropertyPlan, 'isClaimed' | 'whyUnjudged'>>;

/** A `ClaimSearch` is a way to look for violations that has not run yet: the caller runs it for one draft at a time. */
export interface GenericComparison {
  /** Begins to track which of the transitions of the draft's file the generic engine takes. */
  written(draft: Draft): EditedTransitionCoverage;
  /** Describes a draft to the prover, as `provableComposite` does for one that has tables. */
  readonly provable: typeof provableComposite;
  /** Lists the searches to make, for safety and for liveness. Each is made on both drafts. */
  setups(drafts: Pair<Draft>, options: ComparisonOptions, onlyOwn: boolean): readonly GenericSearchSetting[];
  /**
   * Prepares the model checker's search of one setup. Of the options, `allowed` has the faults of `--allow`, `stop` says
   * whether the user has interrupted the comparison, and `pause` is awaited between two slices of work.
   */
  search(
    drafts: Pair<Draft>,
    setup: GenericSearchSetting,
    options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause' | 'allowed'>,
  ): ClaimSearch;
  /** Prepares simulated runs, which mix the faults that the searches take one kind at a time. */
  seededRuns(drafts: Pair<Draft>, options: ComparisonOptions): ClaimSearch;
  /** Prepares the search of all properties, in every setup. */
  survey(drafts: Pair<Draft>, options: ComparisonOptions, onlyOwn: boolean): GenericSurvey;
}

export interface CompositeOptions extends ComparisonOptions {
  readonly generic?: GenericComparison | undefined;
  /** The unusual faults whose events a changed transition handles. */
  readonly focus?: readonly string[];
}

export function requireGenericEngine({ generic }: Pick<CompositeOptions, 'generic'>): GenericComparison {
  if (generic === undefined) throw new RangeError('these drafts need the generic engine');
  return generic;
}

/** The prover generalises from one child to any number of children. */
export function proverInputUnderFaults(
  draft: Draft,
  faults: readonly CompositeBounds[],
  options: Pick<CompositeOptions, 'generic'>,
): ProverInput {
  const provable = draft.written?.isOpen === true ? requireGenericEngine(options).provable : provableComposite;
  return provable(draft, plainAct(1), faults);
}
