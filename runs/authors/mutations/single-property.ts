/** Judges one mutant against one property for `finality main`, which shows a few planted bugs as a demonstration. */

import type { Draft } from '../../../model/composite/draft.ts';
import type { PropertyId } from '../../../properties/property.ts';
import type { KillResult, MutantResult } from '../../../properties/results/result.ts';
import type { Timeline } from '../../../properties/results/timeline.ts';
import { violationTimeline } from '../../../properties/timeline.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { CompositeScenario } from '../../../sims/composite/scenario.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { CampaignJobRunner } from '../../../sims/run/campaign/jobs.ts';
import type { BlockOptions } from '../../../sims/run/campaign/run-blocks.ts';
import { runWithChoices, traceUntilViolation } from '../../../sims/run/run.ts';
import type { FoundFailure } from '../../../sims/run/shrinking/shortest-failures.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { judgeMutantInSeededRuns } from './seeded-runs.ts';

/**
 * A mutation states the longest counterexample that is acceptable, `atMost`. Two failing runs usually shrink to that
 * length. Only if they do not, more runs are shrunk. `enough` counts the failing runs that are shrunk, and `blockRuns`
 * the runs in one job of a worker.
 */
const QUICK_LIMITS = { enough: 2, blockRuns: 200 };

/** `limit` is the number of runs after which the mutant has survived. */
export async function judgeMutantOnProperty(
  runner: CampaignJobRunner,
  mutant: Draft,
  original: Draft,
  plan: CampaignPlan<Act, CompositeScenario>,
  property: PropertyId,
  limit: number,
  options: BlockOptions = {},
): Promise<{ readonly result: MutantResult; readonly found: readonly FoundFailure[] }> {
  const { id = mutant.name, title = '', atMost = Number.MAX_SAFE_INTEGER } = mutant.mutation ?? {};
  const systems = { mutant: new CompositeSystem(mutant), original: new CompositeSystem(original) };
  const mutantTest = {
    mutation: { id, title, clauses: [] },
    ...systems,
    plan,
    caughtBy: [{ by: property, steps: null }],
  };
  const quick = await judgeMutantInSeededRuns(runner, mutantTest, { ...options, ...QUICK_LIMITS, limit });
  const needsMoreRuns = quick.row.kills.some(
    ({ steps, cleanWithoutMutation }) => steps !== null && (steps > atMost || !cleanWithoutMutation),
  );
  const { row, found } = needsMoreRuns
    ? await judgeMutantInSeededRuns(runner, mutantTest, { ...options, limit })
    : quick;
  const [{ outcome, run, failure: summary, cleanWithoutMutation }] = row.kills as [KillResult];
  const timeline = found[0] && timelineOfKill(systems.mutant, found[0] as FoundFailure<Act, CompositeScenario>);
  const failure = summary && { ...summary, ...(timeline && { timeline }) };
  const runs = run === null ? row.runs : run + 1;
  return {
    result: { mutation: id, title, draft: mutant.name, property, outcome, runs, atMost, failure, cleanWithoutMutation },
    found,
  };
}

/** Replays the failing run to get all its events for a diagram, including the timers, which a schedule leaves out. */
function timelineOfKill(
  system: CompositeSystem,
  { failure }: FoundFailure<Act, CompositeScenario>,
): Timeline | undefined {
  // The `tape` is the choice sequence of the run, and the `judgement` has the settings of the monitors.
  const run = runWithChoices(system, failure.act, failure.scenario, failure.tape);
  const violation = run.violations.find(({ property }) => property === failure.property);
  const { properties, judgement } = system;
  // One step may violate several properties. The diagram explains the first in the list, which begins with atomicity.
  const together = run.violations.filter(({ at }) => at === violation?.at).map(({ property }) => property);
  const property = properties.find(({ id }) => together.includes(id));
  return (
    violation &&
    violationTimeline(traceUntilViolation(run, violation), { property, properties, judgement, clock: 'ms' })
  );
}
