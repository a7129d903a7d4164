/**
 * What a person asks of a simulation: judge a draft over many runs, or hunt for the violation of some properties.
 * Orchestration only; the order in which blocks come back never shows in a result.
 */
import type { PropertyId } from '../../properties/property.ts';
import type { CampaignResult, FailureSummary, PropertyResult } from '../../properties/results/result.ts';
import { propertyVerdict } from '../../properties/results/verdict.ts';
import type { AnyScenario, System } from '../system.ts';
import { addedUp, type SearchOptions } from './added-up.ts';
import {
  addBlocks,
  type BlockResult,
  type CampaignPlan,
  type FailingRun,
  KEPT,
  NOTHING,
  scenarioOf,
} from './campaign.ts';
import { type CorpusSchedule, playedAgain } from './corpus.ts';
import { type Failure, failureOf, summaryOf } from './failure.ts';
import { failureTimeline } from './failure-timeline.ts';
import { blocksOf, type Part, partOf } from './parts.ts';
import { compareLengths, runTape, type Start, violatesNothing } from './run.ts';
import type { RunJobs } from './run-jobs.ts';
import type { Counterexample } from './shrink.ts';

export interface FoundFailure<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly failure: Failure<Act, Scenario>;
  readonly summary: FailureSummary;
}

export interface Searched {
  readonly result: CampaignResult;
  readonly found: readonly FoundFailure[];
  /** The campaign was stopped before all runs were done. */
  readonly interrupted: boolean;
}

export interface CampaignOptions<Act, Scenario extends AnyScenario> extends SearchOptions {
  /** Schedules that failed once, played first. */
  readonly corpus?: readonly CorpusSchedule<Act, Scenario>[];
  /** Only this part of the runs. What it finds is shrunk by who has all parts, so that the shortest is one of all. */
  readonly part?: Part;
  /** Called before the schedules of the `done`-th of so many violated properties are shortened. */
  readonly shortening?: (property: PropertyId, done: number, of: number) => void;
}

export async function searchCampaign<Act, Scenario extends AnyScenario>(
  runner: RunJobs,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  runs: number,
  minimum: number,
  options: CampaignOptions<Act, Scenario> = {},
): Promise<Searched> {
  const { corpus = [], part } = options;
  const again = corpus.map((each) => playedAgain(system, each));
  const all = blocksOf({ runs, blockRuns: options.blockRuns ?? 5_000 });
  const blocks = part === undefined ? all : partOf(all, part);
  const { total, distinct, end } = await addedUp(runner, system, plan, blocks, options);
  const found: FoundFailure[] = [];
  const fallen =
    part === undefined
      ? system.properties.filter((each) => failingOf(total, each.id).length > 0 && !system.isLeftOut(each))
      : [];
  const causes: (Shrunk<Act, Scenario> & { readonly isRequired: boolean })[] = [];
  for (const [done, property] of fallen.entries()) {
    const { id } = property;
    options.shortening?.(id, done, fallen.length);
    const isRequired = system.isRequired(property);
    /** Only the first property of a cause is shrunk from many runs; the others start from its schedule. */
    const cause = causes.find(
      (each) => each.isRequired === isRequired && each.counterexample.run.violations.some((one) => one.property === id),
    );
    const [shortest] = await (cause === undefined
      ? shrunkOf(runner, system, plan, failingOf(total, id))
      : shrinkAll(runner, system, id, [{ run: cause.run, start: cause.counterexample.run }], false));
    if (shortest === undefined) continue;
    causes.push({ ...shortest, isRequired });
    found.push(withTimeline(system, foundOf(system, shortest)));
  }
  const result: CampaignResult = {
    draft: system.name,
    composite: system.nameOf(plan.act),
    scenarios: plan.scenarios.map((scenario) => scenario.name),
    seed: plan.seed,
    runs: total.runs,
    requested: end === 'enough' ? total.runs : blocks.reduce((sum, block) => sum + block.runs, 0),
    distinct,
    events: total.events,
    minimum,
    properties: propertyResults(system, plan.act, total, minimum),
    witnesses: total.witnesses,
    ...(total.struck === undefined ? {} : { faults: faultCounts(system, plan, total.struck) }),
    corpus: again,
    failures: found.map((each) => each.summary),
  };
  return { result, found, interrupted: end === 'stopped' };
}

function faultCounts<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenarios }: CampaignPlan<Act, Scenario>,
  struck: readonly number[],
): NonNullable<CampaignResult['faults']> {
  return system
    .faults(act, scenarios)
    .flatMap(({ name, use }, fault) =>
      use === 'off' ? [] : [{ name, required: use === 'required', count: struck[fault] ?? 0 }],
    );
}

function withTimeline<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  found: FoundFailure<Act, Scenario>,
): FoundFailure<Act, Scenario> {
  const { act, scenario, tape, property } = found.failure;
  const run = runTape(system, act, scenario, tape);
  const violation = run.violations.find((each) => each.property === property);
  if (violation === undefined) return found;
  return { ...found, summary: { ...found.summary, timeline: failureTimeline(system, run, violation) } };
}

function propertyResults<Act>(
  system: System<Act>,
  act: Act,
  total: BlockResult,
  minimum: number,
): readonly PropertyResult[] {
  return system.properties.map((property, index) => {
    if (system.isLeftOut(property))
      return {
        property: property.id,
        required: false,
        verdict: 'not judged',
        violations: 0,
        exercised: 0,
        unjudged: 0,
      };
    const violations = total.violations[index] ?? 0;
    const exercised = total.exercised[index] ?? 0;
    const unjudged = system.cannotPass?.(property) === true ? total.runs : (total.unjudged[index] ?? 0);
    const verdict = propertyVerdict({ violations, exercised, unjudged }, minimum);
    const owed = verdict !== 'not exercised' || system.canComeUp(property, act);
    const required = system.isRequired(property) && owed;
    return { property: property.id, required, verdict, violations, exercised, unjudged };
  });
}

interface Shrunk<Act, Scenario extends AnyScenario> {
  readonly run: number;
  readonly counterexample: Counterexample<Act, Scenario>;
}

/** Runs whose shrunken form is polished: the shortest few. */
const POLISHED = 6;

/** Shrinks each start; the shortest comes first, and ties go to the earlier run. */
async function shrinkAll<Act, Scenario extends AnyScenario>(
  runner: RunJobs,
  system: System<Act, Scenario>,
  property: PropertyId,
  starts: readonly { readonly run: number; readonly start: Start<Act, Scenario> }[],
  polish: boolean,
): Promise<readonly Shrunk<Act, Scenario>[]> {
  const shrunk = await Promise.all(
    starts.map(async ({ run, start: { act, scenario, tape } }): Promise<Shrunk<Act, Scenario>> => {
      const start = { act, scenario, tape };
      const result = await runner.do({ kind: 'shrink', draft: system.sent, start, property, polish });
      if (result === undefined) throw new Error(`run ${run} of ${system.name} violated ${property} once and not again`);
      return { run, counterexample: result as Counterexample<Act, Scenario> };
    }),
  );
  return shrunk.sort((a, b) => compareLengths(a.counterexample.length, b.counterexample.length) || a.run - b.run);
}

/** Shrinks the first failing runs of one property, and polishes the shortest few. */
async function shrunkOf<Act, Scenario extends AnyScenario>(
  runner: RunJobs,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  failing: readonly FailingRun[],
): Promise<readonly Shrunk<Act, Scenario>[]> {
  const property = failing[0]?.property;
  if (property === undefined) return [];
  const starts = failing
    .slice(0, KEPT)
    .map(({ run, tape }) => ({ run, start: { act: plan.act, scenario: scenarioOf(plan, run), tape } }));
  const roughly = await shrinkAll(runner, system, property, starts, false);
  const best = roughly.slice(0, POLISHED).map(({ run, counterexample }) => ({ run, start: counterexample.run }));
  return shrinkAll(runner, system, property, best, true);
}

function foundOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { run, counterexample }: Shrunk<Act, Scenario>,
): FoundFailure<Act, Scenario> {
  const failure = failureOf(system, counterexample);
  return { failure, summary: summaryOf(system as System, counterexample, run, failure) };
}

/** The shortest schedule that the failing runs of one property shrink to. */
export async function shortestOf<Act, Scenario extends AnyScenario>(
  runner: RunJobs,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  failing: readonly FailingRun[],
): Promise<FoundFailure<Act, Scenario> | undefined> {
  const [best] = await shrunkOf(runner, system, plan, failing);
  return best && foundOf(system, best);
}

export const failingOf = ({ failing }: BlockResult, property: PropertyId): readonly FailingRun[] =>
  failing.filter((each) => each.property === property);

/** Runs in blocks until each property is violated often enough to shrink well, or until the limit. */
export async function runsUntil<Act, Scenario extends AnyScenario>(
  runner: RunJobs,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  properties: readonly PropertyId[],
  limit: number,
  options: SearchOptions & { readonly enough?: number } = {},
): Promise<BlockResult> {
  const size = options.blockRuns ?? 1_000;
  const enough = options.enough ?? KEPT;
  let total = NOTHING;
  const wanted = () => properties.some((property) => failingOf(total, property).length < enough);
  for (let from = 0; from < limit && wanted() && options.stop?.() !== true; from += size) {
    const runs = Math.min(size, limit - from);
    const block = await runner.do({ kind: 'block', draft: system.sent, plan, from, runs, wantHashes: false });
    total = total === NOTHING ? block : addBlocks(total, block);
  }
  return total;
}

/** Whether the same schedule under another draft violates nothing that is required of it. */
export function isClean<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenario, tape }: Start<Act, Scenario>,
): boolean {
  return violatesNothing(system, runTape(system, act, scenario, tape));
}
