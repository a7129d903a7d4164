/**
 * Makes the searches and seeded runs by which `finality compare` checks the claims of a composite whose draft adds roles, and so needs the generic engine.
 * `side` is the index of a draft in the pair. A search in the mode `ends` checks liveness.
 *
 * A result's `bounded` says why its search is incomplete, and `falls` is the side that violates a property. *Hidden state* is a variable outside of a machine's
 * context on which the user's functions depend.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import { PROPERTIES, property } from '../../../../properties/registry.ts';
import { BASELINE, CHANGED } from '../../../../properties/results/result.ts';
import { GENERIC_SCENARIOS } from '../../../../sims/generic/scenario.ts';
import { verifyingGeneric } from '../../../../sims/generic/verification.ts';
import { withCountAsProgress } from '../../../../sims/model-checker/slices.ts';
import { makingSampleRuns } from '../../../../sims/run/campaign/sample.ts';
import { replayableFailure } from '../../../../sims/run/failures/replayable-failure.ts';
import { traceUntilViolation } from '../../../../sims/run/run.ts';
import { runTimeline } from '../../../../sims/run/timeline/run-timeline.ts';
import { allowedFaultNames } from '../../../../sims/systems/composite/model-checked/allow-option.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { systemOfSearch, withoutOwnProperties } from '../../../../sims/systems/open-composite/searches.ts';
import { actUnder, GenericCompositeSystem, scenariosFor } from '../../../../sims/systems/open-composite/system.ts';
import { type ClaimSearch, TOO_MANY_STATES } from '../../claims/search.ts';
import { runUnlessStopped } from '../../judge/plan.ts';
import { withFailureFile } from '../failure-files.ts';
import type { ComparisonOptions, Pair } from '../options.ts';
import { counterexampleBesideOtherDraft } from '../side-by-side.ts';
import { counterexampleOnBoth } from './counterexamples.ts';
import { type GenericSearchSetting, PROPERTY_NEEDING_CLOCK } from './survey.ts';

const RUNS = 1_000;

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
    const systemOf = (draft: Draft) => systemOfSearch(withoutOwnProperties(draft), search, ids.map(property));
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
  return { name, checks: (id) => (property(id).kind === 'liveness') === liveness, run };
}

/** Seeded runs mix the faults that the searches take one at a time. They judge the built-in properties that need no clock. */
export const genericRuns = (drafts: Pair<Draft>, options: ComparisonOptions): ClaimSearch => ({
  name: 'seeded runs',
  checks: (id) => id !== PROPERTY_NEEDING_CLOCK && PROPERTIES.some((each) => each.id === id),
  async run(side, ids) {
    const draft = drafts[side];
    const system = new GenericCompositeSystem(draft);
    const { properties } = system;
    const act = actUnder(plainAct(options.children), options.allowed);
    const plan = { act, scenarios: scenariosFor(draft, act, GENERIC_SCENARIOS.slice(1)), seed: '1' };
    const others = properties.map(({ id }) => id).filter((id) => !ids.includes(id));
    const { violated } = await runUnlessStopped(
      withCountAsProgress('seeded runs', makingSampleRuns(system, [{ plan, runs: RUNS }], others)),
      options,
    );
    const violations = [...violated].map(([id, { run, violation, length }]) => {
      const { rule, clauses } = property(id);
      const violating = {
        property: id,
        timeline: runTimeline(system, run, violation),
        trace: traceUntilViolation(run, violation),
      };
      /** The choices of a run fit only the parties of its own draft. */
      const shown = counterexampleBesideOtherDraft(violating, { trace: [], ending: 'was not given this run' });
      const setting = `seeded runs, ${run.scenario.name}`;
      const schedule = { property: id, rule, clauses, falls: side, setting, ...shown };
      const { failure, summary } = replayableFailure(system, { run, violation, length });
      return { steps: length.steps, run: withFailureFile(schedule, failure, summary.replay) };
    });
    return { violations, exercised: [] };
  },
});
