/**
 * This is the whole of `finality sim`. It reruns the saved schedules of earlier failures, makes the seeded runs, shrinks a failing run
 * for each violated property, and gives each property its verdict.
 */
import type { Property, PropertyId } from '../../../properties/property.ts';
import type { CampaignResult, PropertyResult } from '../../../properties/results/result.ts';
import { propertyVerdict } from '../../../properties/results/verdict.ts';
import type { AnyScenario, System } from '../../system.ts';
import { type CorpusSchedule, rerunSchedule } from '../failures/corpus.ts';
import { type FoundFailure, shortestFailures } from '../shrinking/shortest-failures.ts';
import type { BlockResult } from './block-result.ts';
import type { CampaignPlan } from './campaign.ts';
import type { CampaignJobRunner } from './jobs.ts';
import { blocksOf, itemsOfShard, type ShardPosition } from './parts.ts';
import { type BlockOptions, runBlocks } from './run-blocks.ts';

export interface CampaignOutput {
  readonly result: CampaignResult;
  readonly found: readonly FoundFailure[];
  /** The user has stopped the campaign before all runs were done. */
  readonly interrupted: boolean;
}

export interface CampaignOptions<Act, Scenario extends AnyScenario> extends BlockOptions {
  /** The corpus has the schedules of earlier failures, which are run again before the seeded runs. */
  readonly corpus?: readonly CorpusSchedule<Act, Scenario>[];
  /** Only this shard of the runs is made. Nothing is shrunk then, because the shortest failure must be chosen among all shards. */
  readonly part?: ShardPosition;
  /** This is called before the failing runs of a property are shrunk. Of the `of` violated properties, `done` are finished. */
  readonly shortening?: (property: PropertyId, done: number, of: number) => void;
}

const DEFAULT_BLOCK_RUNS = 5_000;

/** Makes `runs` runs of the plan as jobs of the runner. A property passes only if the runs have exercised it at least `minimum` times. */
export async function searchCampaign<Act, Scenario extends AnyScenario>(
  runner: CampaignJobRunner,
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  runs: number,
  minimum: number,
  options: CampaignOptions<Act, Scenario> = {},
): Promise<CampaignOutput> {
  const { corpus = [], part, shortening } = options;
  const corpusResults = corpus.map((schedule) => rerunSchedule(system, schedule));
  const allBlocks = blocksOf({ runs, blockRuns: options.blockRuns ?? DEFAULT_BLOCK_RUNS });
  const blocks = part === undefined ? allBlocks : itemsOfShard(allBlocks, part);
  const { total, distinct, end } = await runBlocks(runner, system, plan, blocks, options);
  const found = part === undefined ? await shortestFailures(runner, system, plan, total, shortening) : [];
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
    properties: system.properties.map((property) => propertyResult(system, plan.act, property, total, minimum)),
    witnesses: total.witnesses,
    // `struck` counts the injections of each fault. The blocks that early releases stored lack it.
    ...(total.struck === undefined ? {} : { faults: faultCounts(system, plan, total.struck) }),
    corpus: corpusResults,
    failures: found.map(({ summary }) => summary),
  };
  return { result, found, interrupted: end === 'stopped' };
}

function propertyResult<Act>(
  system: System<Act>,
  act: Act,
  property: Property,
  total: BlockResult,
  minimum: number,
): PropertyResult {
  // A draft file may say that it does not claim a property, which then gets no verdict.
  if (system.isLeftOut(property))
    return { property: property.id, required: false, verdict: 'not judged', violations: 0, exercised: 0, unjudged: 0 };
  const index = system.properties.indexOf(property);
  const violations = total.violations[index] ?? 0;
  const exercised = total.exercised[index] ?? 0;
  /** If the simulator does not model something that the property depends on, no run is evidence that the property holds. */
  const unjudged = system.cannotPass?.(property) === true ? total.runs : (total.unjudged[index] ?? 0);
  const verdict = propertyVerdict({ violations, exercised, unjudged }, minimum);
  /** An act with one child, for example, can never exercise a property about two children. */
  const isActTooSmall = verdict === 'not exercised' && !system.canComeUp(property, act);
  const required = system.isRequired(property) && !isActTooSmall;
  return { property: property.id, required, verdict, violations, exercised, unjudged };
}

/** Lists the faults that some scenario of the plan has, each with the number of its injections. */
function faultCounts<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { act, scenarios }: CampaignPlan<Act, Scenario>,
  injections: readonly number[],
): NonNullable<CampaignResult['faults']> {
  return system
    .faults(act, scenarios)
    .flatMap(({ name, use }, fault) =>
      use === 'off' ? [] : [{ name, required: use === 'required', count: injections[fault] ?? 0 }],
    );
}
