/**
 * This file turns the failing runs of a campaign into one short failure for each violated property. It shrinks several runs of a
 * property as jobs of the runner, and keeps the shortest result.
 */
import type { PropertyId } from '../../../properties/property.ts';
import type { FailureSummary } from '../../../properties/results/result.ts';
import type { AnyScenario, System } from '../../system.ts';
import { type BlockResult, FAILING_RUNS_KEPT, type FailingRun, failingRunsOf } from '../campaign/block-result.ts';
import { type CampaignPlan, inputOf } from '../campaign/campaign.ts';
import type { CampaignJobRunner } from '../campaign/jobs.ts';
import { failureOf, type SavedRunFailure } from '../failures/failure.ts';
import { summaryOf } from '../failures/summary.ts';
import { type RunInput, runWithChoices } from '../run.ts';
import { failureTimeline } from '../timeline/failure-timeline.ts';
import { compareLengths } from './length.ts';
import type { RunCounterexample } from './shrink.ts';

/** `failure` is the content of the failure file, and `summary` is what the report shows of it. */
export interface FoundFailure<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly failure: SavedRunFailure<Act, Scenario>;
  readonly summary: FailureSummary;
}

/** `runIndex` is the index in the campaign of the run from which shrinking has started. */
interface ToShrink<Act, Scenario extends AnyScenario> {
  readonly runIndex: number;
  readonly input: RunInput<Act, Scenario>;
}

interface Shrunk<Act, Scenario extends AnyScenario> {
  readonly runIndex: number;
  readonly counterexample: RunCounterexample<Act, Scenario>;
}

/**
 * After all runs of a property are shrunk, so many of the shortest are shrunk again with `polish`, which is a costly last pass that tries to shorten
 * a run by adding an early fault.
 */
const RUNS_TO_POLISH = 6;

/**
 * Returns a failure for each property that the campaign has violated. One bug usually violates several properties. So if the
 * counterexample of an earlier property also violates a later one, only that counterexample is shrunk for the later property.
 */
export async function shortestFailures<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  total: BlockResult,
  onProperty?: (property: PropertyId, done: number, of: number) => void,
): Promise<readonly FoundFailure<Act, Scenario>[]> {
  const violated = system.properties.filter(
    (property) => failingRunsOf(total, property.id).length > 0 && !system.isLeftOut(property),
  );
  /** A report lists required properties apart from the others, so each of the two kinds has counterexamples of its own. */
  const earlierOfRequired: Shrunk<Act, Scenario>[] = [];
  const earlierOfOthers: Shrunk<Act, Scenario>[] = [];
  const found: FoundFailure<Act, Scenario>[] = [];
  for (const [done, property] of violated.entries()) {
    const { id } = property;
    onProperty?.(id, done, violated.length);
    const earlier = system.isRequired(property) ? earlierOfRequired : earlierOfOthers;
    const reusable = earlier.find(({ counterexample }) =>
      counterexample.run.violations.some((violation) => violation.property === id),
    );
    const [shortest] = await (reusable === undefined
      ? shrinkAndPolish(runner, system, plan, failingRunsOf(total, id))
      : shrinkEach(runner, system, id, [toShrinkAgain(reusable)], { polish: false }));
    if (shortest === undefined) continue;
    earlier.push(shortest);
    found.push(withTimeline(system, foundFailureOf(system, shortest)));
  }
  return found;
}

/** Returns the shortest failure to which these failing runs of one property shrink. */
export async function shortestFailureOf<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  failing: readonly FailingRun[],
): Promise<FoundFailure<Act, Scenario> | undefined> {
  const [shortest] = await shrinkAndPolish(runner, system, plan, failing);
  return shortest && foundFailureOf(system, shortest);
}

async function shrinkAndPolish<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  failing: readonly FailingRun[],
): Promise<readonly Shrunk<Act, Scenario>[]> {
  const property = failing[0]?.property;
  if (property === undefined) return [];
  const runs = failing.slice(0, FAILING_RUNS_KEPT).map((each) => ({ runIndex: each.run, input: inputOf(plan, each) }));
  const shrunk = await shrinkEach(runner, system, property, runs, { polish: false });
  return shrinkEach(runner, system, property, shrunk.slice(0, RUNS_TO_POLISH).map(toShrinkAgain), { polish: true });
}

function toShrinkAgain<Act, Scenario extends AnyScenario>(shrunk: Shrunk<Act, Scenario>): ToShrink<Act, Scenario> {
  const { act, scenario, tape } = shrunk.counterexample.run;
  return { runIndex: shrunk.runIndex, input: { act, scenario, tape } };
}

/** Shrinks each run as a job. The shortest result comes first, and of two with the same length, that of the earlier run. */
async function shrinkEach<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  property: PropertyId,
  runs: readonly ToShrink<Act, Scenario>[],
  { polish }: { readonly polish: boolean },
): Promise<readonly Shrunk<Act, Scenario>[]> {
  async function shrinkOne({ runIndex, input }: ToShrink<Act, Scenario>): Promise<Shrunk<Act, Scenario>> {
    const result = await runner.do({ kind: 'shrink', draft: system.sent, start: input, property, polish });
    if (result === undefined)
      throw new Error(`run ${runIndex} of ${system.name} violated ${property} once and not again`);
    return { runIndex, counterexample: result as RunCounterexample<Act, Scenario> };
  }
  const shrunk = await Promise.all(runs.map(shrinkOne));
  return shrunk.sort(
    (one, other) =>
      compareLengths(one.counterexample.length, other.counterexample.length) || one.runIndex - other.runIndex,
  );
}

function foundFailureOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { runIndex, counterexample }: Shrunk<Act, Scenario>,
): FoundFailure<Act, Scenario> {
  const failure = failureOf(system, counterexample);
  return { failure, summary: summaryOf(system as System, counterexample, runIndex, failure) };
}

/** Runs the failure once more in this thread, and adds the timeline of that run to the summary. */
function withTimeline<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  found: FoundFailure<Act, Scenario>,
): FoundFailure<Act, Scenario> {
  const { act, scenario, tape, property } = found.failure;
  const run = runWithChoices(system, act, scenario, tape);
  const violation = run.violations.find((each) => each.property === property);
  if (violation === undefined) return found;
  return { ...found, summary: { ...found.summary, timeline: failureTimeline(system, run, violation) } };
}
