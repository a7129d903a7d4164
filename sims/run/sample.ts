/** A few seeded runs beside a search or a proof. The simulator shares only the machines with those, so it is a second opinion. */
import type { PropertyId } from '../../properties/property.ts';
import type { AnyScenario, System } from '../system.ts';
import { addBlocks, type BlockResult, Campaign, type CampaignPlan, NOTHING, scenarioOf } from './campaign.ts';
import { type Counterexample, shrink } from './shrink.ts';

export interface SamplePart<Act, Scenario extends AnyScenario> {
  readonly plan: CampaignPlan<Act, Scenario>;
  readonly runs: number;
}

export interface Sample<Act, Scenario extends AnyScenario> {
  readonly runs: number;
  readonly exercised: readonly PropertyId[];
  /** For each required property that is violated: its first violating run, shortened. */
  readonly violated: ReadonlyMap<PropertyId, Counterexample<Act, Scenario>>;
  readonly interrupted: boolean;
}

const BLOCK = 500;
/** Limit for the candidates that are tried to shorten one schedule. */
const BUDGET = 800;

/** Yields the number of runs so far. A caller that sends `true` interrupts them. `known`: violations that are not sought. */
export function* sampling<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  parts: readonly SamplePart<Act, Scenario>[],
  known: readonly PropertyId[] = [],
): Generator<number, Sample<Act, Scenario>, boolean | undefined> {
  let total = NOTHING;
  let interrupted = false;
  const violated = new Map<PropertyId, Counterexample<Act, Scenario>>();
  for (const { plan, runs } of parts.filter((part) => part.runs > 0)) {
    const campaign = new Campaign(system, plan);
    let seen = NOTHING;
    for (let from = 0; from < runs && !interrupted; from += BLOCK) {
      seen = addBlocks(seen, campaign.block(from, Math.min(BLOCK, runs - from), false));
      interrupted = (yield total.runs + seen.runs) === true;
    }
    for (const property of system.properties) {
      const isNew = system.isRequired(property) && !violated.has(property.id) && !known.includes(property.id);
      const shortened = isNew ? shortenedViolation(system, plan, seen, property.id) : undefined;
      if (shortened !== undefined) violated.set(property.id, shortened);
    }
    total = addBlocks(total, seen);
  }
  const exercised = system.properties.flatMap(({ id }, index) => ((total.exercised[index] ?? 0) > 0 ? [id] : []));
  return { runs: total.runs, exercised, violated, interrupted };
}

function shortenedViolation<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  { failing }: BlockResult,
  id: PropertyId,
): Counterexample<Act, Scenario> | undefined {
  const first = failing.find(({ property }) => property === id);
  if (first === undefined) return undefined;
  const start = { act: plan.act, scenario: scenarioOf(plan, first.run), tape: first.tape };
  const shortened = shrink(system, start, id, false, BUDGET);
  if (shortened === undefined) throw new Error(`run ${first.run} of ${system.name} violated ${id} once and not again`);
  return shortened;
}
