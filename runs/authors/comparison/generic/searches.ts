/**
 * Makes the searches by which `finality compare` checks the claims of a composite whose draft adds roles, and so needs the generic engine.
 * `side` is the index of a draft in the pair. A search in the mode `ends` checks liveness.
 *
 * A result's `bounded` says why its search is incomplete, and `falls` is the side that violates a property. *Hidden state* is a variable outside of a machine's
 * context on which the user's functions depend.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { BASELINE, CHANGED } from '../../../../properties/results/result.ts';
import { verifyingGeneric } from '../../../../sims/generic/verification.ts';
import { allowedFaultNames } from '../../../../sims/systems/composite/model-checked/allow-option.ts';
import { ownPropertiesIn } from '../../../../sims/systems/open-composite/on-tables/conditions.ts';
import { systemOfSearch, withOwnProperties } from '../../../../sims/systems/open-composite/searches.ts';
import { type ClaimSearch, NOTHING_FOUND, TOO_MANY_STATES } from '../../claims/search.ts';
import { runUnlessStopped } from '../../judge/plan.ts';
import type { ComparisonOptions, Pair } from '../options.ts';
import { counterexampleOnBoth } from './counterexamples.ts';
import type { GenericSearchSetting } from './survey.ts';

/** The property may be built in, or one of a draft's own. */
export const isLivenessProperty = (drafts: Pair<Draft>, id: string): boolean =>
  PROPERTIES.some((each) => each.id === id && each.kind === 'liveness') ||
  drafts.flatMap(ownPropertiesIn).findLast((each) => each.id === id)?.kind === 'leadsTo';

export function genericSearch(
  drafts: Pair<Draft>,
  { name, search }: GenericSearchSetting,
  options: Pick<ComparisonOptions, 'mostStates' | 'stop' | 'pause' | 'allowed'>,
): ClaimSearch {
  const liveness = search.mode === 'ends';
  /** The check for hidden state repeats the steps, which is slow. So only a search with many faults gets it, since that reaches the most guards. */
  const hasAllFaults = options.allowed !== undefined || allowedFaultNames(search.bounds).length > 2;
  const limits = {
    refusesHiddenState: hasAllFaults && !liveness,
    mostStates: options.mostStates,
    mostBytes: Number.POSITIVE_INFINITY,
    symmetry: true,
    // `ample: 0` ends the search at its first violation.
    ample: 0,
    liveness,
  };
  const run: ClaimSearch['run'] = async (side, ids) => {
    const builtIn = PROPERTIES.filter(({ id }) => ids.includes(id));
    const systemOf = (draft: Draft) => systemOfSearch(withOwnProperties(draft, ids), search, builtIn);
    // The baseline may lack a property of the changed draft.
    if (builtIn.length === 0 && !ownPropertiesIn(drafts[side]).some(({ id }) => ids.includes(id))) return NOTHING_FOUND;
    const verified = await runUnlessStopped(verifyingGeneric(systemOf(drafts[side]), limits), options);
    const { failures, properties, bounded } = verified.result;
    const violations = failures.flatMap(({ property: id, steps }) =>
      counterexampleOnBoth(id, side, verified, [systemOf(drafts[BASELINE]), systemOf(drafts[CHANGED])]).map(
        (shownRun) => ({
          steps,
          run: { ...shownRun, setting: name },
        }),
      ),
    );
    const rest = ids.filter((id) => !failures.some((failure) => failure.property === id));
    /** The search ends at its first violation, so the other claims need another one. */
    if (rest.length > 0 && rest.length < ids.length) {
      const further = await run(side, rest);
      return { ...further, violations: [...violations, ...further.violations] };
    }
    const unjudged = properties.find(({ verdict }) => verdict === 'not judged');
    const isTooLarge = verified.result.states >= options.mostStates;
    return {
      violations,
      exercised: properties.filter(({ verdict }) => verdict === 'held').map((each) => each.property),
      unfinished: isTooLarge ? TOO_MANY_STATES : (bounded ?? (unjudged && (unjudged.excuse ?? TOO_MANY_STATES))),
    };
  };
  return { name, checks: (id) => isLivenessProperty(drafts, id) === liveness, run };
}
