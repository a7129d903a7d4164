/**
 * Seeded runs in addition to a search, for properties that need a clock or the end of a run, and for faults that the
 * bounds of the search exclude. Without them, a draft that is wrong only in such cases would pass.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import type { Timeline } from '../../../../properties/results/timeline.ts';
import type { Way } from '../../../explorer/counterexample.ts';
import {
  addBlocks,
  type BlockResult,
  Campaign,
  type CampaignPlan,
  NOTHING,
  scenarioOf,
} from '../../../run/campaign.ts';
import { failureTimeline } from '../../../run/failure-timeline.ts';
import { cutAt } from '../../../run/run.ts';
import { shrink } from '../../../run/shrink.ts';
import type { AnyScenario, System } from '../../../system.ts';
import type { Act } from '../act.ts';
import { type Faults, MAIN_SCENARIOS, type Scenario } from '../scenario.ts';
import { CompositeSystem } from '../system.ts';
import type { CompositeBounds } from './bounds.ts';

export interface SeenInRuns {
  readonly runs: number;
  readonly exercised: readonly PropertyId[];
  /** For each claimed property that is violated: the shortest schedule found. */
  readonly violated: ReadonlyMap<PropertyId, RunWay>;
  readonly interrupted: boolean;
}

export interface RunWay {
  readonly way: Way;
  readonly scenario: string;
  readonly timeline: Timeline;
}

export const NO_RUNS: SeenInRuns = { runs: 0, exercised: [], violated: new Map(), interrupted: false };

const BLOCK = 500;
/** Limit for the candidates that are tried to shorten one schedule. */
const BUDGET = 800;

/** The consequences of a broken promise are rare in random runs, so a third of the runs begins with one. */
const AFTER_A_SPLIT = MAIN_SCENARIOS.filter(({ name }) => name === 'promises-broken');

/** Yields the number of runs so far. */
export function* inSeededRuns(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  runs: number,
): Generator<number, SeenInRuns, boolean | undefined> {
  if (runs === 0) return NO_RUNS;
  const within = (scenarios: readonly Scenario[]) => scenarios.map((each) => withoutRuledOut(each, bounds));
  const planOf = (scenarios: readonly Scenario[]) => ({ act, scenarios: within(scenarios), seed: '1' });
  return yield* seenInRuns(new CompositeSystem(draft), [
    { plan: planOf(MAIN_SCENARIOS), runs: Math.ceil((runs * 2) / 3) },
    { plan: planOf(AFTER_A_SPLIT), runs: Math.floor(runs / 3) },
  ]);
}

export function* seenInRuns<Faulty extends AnyScenario>(
  system: System<Act, Faulty>,
  parts: readonly { readonly plan: CampaignPlan<Act, Faulty>; readonly runs: number }[],
): Generator<number, SeenInRuns, boolean | undefined> {
  let total = NOTHING;
  let interrupted = false;
  const violated = new Map<PropertyId, RunWay>();
  for (const { plan, runs } of parts) {
    const campaign = new Campaign(system, plan);
    let seen = NOTHING;
    for (let from = 0; from < runs && !interrupted; from += BLOCK) {
      seen = addBlocks(seen, campaign.block(from, Math.min(BLOCK, runs - from), false));
      interrupted = (yield total.runs + seen.runs) === true;
    }
    for (const [id, way] of shortestIn(system, plan, seen)) if (!violated.has(id)) violated.set(id, way);
    total = addBlocks(total, seen);
  }
  const exercised = system.properties.flatMap(({ id }, index) => ((total.exercised[index] ?? 0) > 0 ? [id] : []));
  return { runs: total.runs, exercised, violated, interrupted };
}

/** The first violating run of each property, shortened. */
function* shortestIn<Faulty extends AnyScenario>(
  system: System<Act, Faulty>,
  plan: CampaignPlan<Act, Faulty>,
  { failing }: BlockResult,
): Generator<readonly [PropertyId, RunWay]> {
  for (const property of system.properties) {
    const { id } = property;
    const first = failing.find((each) => each.property === id);
    if (first === undefined || !system.isRequired(property)) continue;
    const scenario = scenarioOf(plan, first.run);
    const short = shrink(system, { act: plan.act, scenario, tape: first.tape }, id, false, BUDGET);
    if (short === undefined) throw new Error(`run ${first.run} of ${system.name} violated ${id} once and not again`);
    const trace = cutAt(short.run, short.violation);
    const way: Way = { steps: [], trace, at: trace.length - 1, length: short.length.steps };
    yield [id, { way, scenario: scenario.name, timeline: failureTimeline(system, short.run, short.violation) }];
  }
}

/**
 * Faults that a search allows by default, but that the user has excluded, are excluded from the additional runs too.
 */
function withoutRuledOut(scenario: Scenario, bounds: CompositeBounds): Scenario {
  const isLogReached = bounds.logOutages === 0 && !bounds.unreachable;
  const ruledOut: Partial<Faults> = {
    ...(bounds.coordinatorCrashes === 0 ? { coordinatorCrash: 0 } : {}),
    ...(bounds.childCrashes === 0 ? { childCrash: 0 } : {}),
    ...(isLogReached ? { logOutage: 0, logGone: 0 } : {}),
    ...(bounds.lostReplies === 'none' ? { replyLoss: 0 } : {}),
  };
  return { ...scenario, faults: { ...scenario.faults, ...ruledOut } };
}
