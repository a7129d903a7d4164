/** A few seeded runs beside a search or a proof. The simulator shares only the machines with those, so it is a second opinion. */
import type { PropertyId } from '../../properties/property.ts';
import type { AnyScenario, System } from '../system.ts';
import { addBlocks, type BlockResult, Campaign, type CampaignPlan, NOTHING, scenarioOf } from './campaign.ts';
import { type Counterexample, shrink } from './shrink.ts';

export interface SamplePart<Act, Scenario extends AnyScenario> {
  readonly plan: CampaignPlan<Act, Scenario>;
  readonly runs: number;
  /** Properties that are not claimed for the act of this plan. */
  readonly unclaimed?: readonly PropertyId[];
}

export interface Sample<Act, Scenario extends AnyScenario> {
  readonly runs: number;
  readonly exercised: readonly PropertyId[];
  /** For each required property that is violated: its first violating run, shortened. */
  readonly violated: ReadonlyMap<PropertyId, Counterexample<Act, Scenario>>;
  readonly interrupted: boolean;
  /** The error that has ended the runs early. The other fields tell of the runs before it. */
  readonly endedBy: Error | undefined;
}

/** Whether an error means that no further run can be made, and leaves the earlier ones valid. */
type IsEnd = (error: unknown) => error is Error;
const NEVER: IsEnd = (_error): _error is Error => false;

const BLOCK = 500;
/** Limit for the candidates that are tried to shorten one schedule. */
const BUDGET = 800;

/** Yields the number of runs so far. A caller that sends `true` interrupts them. `known`: violations that are not sought. */
export function* sampling<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  parts: readonly SamplePart<Act, Scenario>[],
  known: readonly PropertyId[] = [],
  isEnd: IsEnd = NEVER,
): Generator<number, Sample<Act, Scenario>, boolean | undefined> {
  let total = NOTHING;
  let interrupted = false;
  let endedBy: Error | undefined;
  const violated = new Map<PropertyId, Counterexample<Act, Scenario>>();
  for (const { plan, runs, unclaimed = [] } of parts.filter((part) => part.runs > 0)) {
    const campaign = new Campaign(system, plan);
    let seen = NOTHING;
    for (let from = 0; from < runs && !interrupted && endedBy === undefined; from += BLOCK) {
      const done = blockUntilEnd(campaign, from, Math.min(BLOCK, runs - from), isEnd);
      seen = addBlocks(seen, done.block);
      endedBy = done.endedBy;
      interrupted = (yield total.runs + seen.runs) === true;
    }
    for (const property of system.properties) {
      const isClaimed = system.isRequired(property) && !unclaimed.includes(property.id);
      const isNew = isClaimed && !violated.has(property.id) && !known.includes(property.id);
      const shortened = isNew ? shortenedViolation(system, plan, seen, property.id, isEnd) : undefined;
      if (shortened !== undefined) violated.set(property.id, shortened);
    }
    total = addBlocks(total, seen);
  }
  const exercised = system.properties.flatMap(({ id }, index) => ((total.exercised[index] ?? 0) > 0 ? [id] : []));
  return { runs: total.runs, exercised, violated, interrupted, endedBy };
}

/** A block that throws loses all its results, so its runs are then made again one by one, up to the one that throws. */
function blockUntilEnd<Act, Scenario extends AnyScenario>(
  campaign: Campaign<Act, Scenario>,
  from: number,
  runs: number,
  isEnd: IsEnd,
): { readonly block: BlockResult; readonly endedBy?: Error } {
  try {
    return { block: campaign.block(from, runs, false) };
  } catch (error) {
    if (!isEnd(error)) throw error;
    let block = NOTHING;
    try {
      while (block.runs < runs) block = addBlocks(block, campaign.block(from + block.runs, 1, false));
    } catch (again) {
      if (!isEnd(again)) throw again;
    }
    return { block, endedBy: error };
  }
}

function shortenedViolation<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  { failing }: BlockResult,
  id: PropertyId,
  isEnd: IsEnd,
): Counterexample<Act, Scenario> | undefined {
  const first = failing.find(({ property }) => property === id);
  if (first === undefined) return undefined;
  const start = { act: plan.act, scenario: scenarioOf(plan, first.run), tape: first.tape };
  let shortened: Counterexample<Act, Scenario> | undefined;
  try {
    shortened = shrink(system, start, id, false, BUDGET);
  } catch (error) {
    if (!isEnd(error)) throw error;
    /** The run itself can be made again, but no other candidate. */
    shortened = shrink(system, start, id, false, 1);
  }
  if (shortened === undefined) throw new Error(`run ${first.run} of ${system.name} violated ${id} once and not again`);
  return shortened;
}
