/**
 * A sample is a small campaign in the current thread, with which `verify` and `prove` cross-check their results. The simulator shares only
 * the machines and the monitors with those two engines, so a violation in a sample can reveal a mistake of theirs.
 */
import type { PropertyId } from '../../../properties/property.ts';
import type { AnyScenario, System } from '../../system.ts';
import { QUICK_SHRINK_BUDGET, type RunCounterexample, SKIP_EARLY_FAULT_PASS, shrink } from '../shrinking/shrink.ts';
import { addBlocks, type BlockResult, EMPTY_BLOCK, type FailingRun, failingRunsOf } from './block-result.ts';
import { Campaign, type CampaignPlan, inputOf, WITHOUT_HASHES } from './campaign.ts';

/** A sample may consist of several plans, for example one for each number of participants. */
export interface SamplePart<Act, Scenario extends AnyScenario> {
  readonly plan: CampaignPlan<Act, Scenario>;
  readonly runs: number;
  /** These properties need not hold for the act of this plan, so their violations are ignored. */
  readonly unclaimed?: readonly PropertyId[];
}

export interface Sample<Act, Scenario extends AnyScenario> {
  readonly runs: number;
  readonly exercised: readonly PropertyId[];
  /** For each required property that is violated, this has its first failing run after shrinking. */
  readonly violated: ReadonlyMap<PropertyId, RunCounterexample<Act, Scenario>>;
  readonly interrupted: boolean;
  /** This error has ended the sample early. The other fields describe the runs before it. */
  readonly endedBy: Error | undefined;
}

/**
 * Whether an error only says that a limit is reached, so that no further run can be made, but the earlier runs are valid. One such limit
 * is the number of states that a party of a user's system may have.
 */
type IsLimit = (error: unknown) => error is Error;
const NO_LIMITS: IsLimit = (_error): _error is Error => false;

const BLOCK_RUNS = 500;

/**
 * Makes the runs of all parts. It yields the number of runs after each block, and a caller that sends `true` back interrupts it. The
 * caller has counterexamples for the properties in `alreadyViolated`, so their failing runs are not shrunk.
 */
export function* makingSampleRuns<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  parts: readonly SamplePart<Act, Scenario>[],
  alreadyViolated: readonly PropertyId[] = [],
  isLimit: IsLimit = NO_LIMITS,
): Generator<number, Sample<Act, Scenario>, boolean | undefined> {
  let total = EMPTY_BLOCK;
  let interrupted = false;
  let endedBy: Error | undefined;
  const violated = new Map<PropertyId, RunCounterexample<Act, Scenario>>();
  for (const { plan, runs, unclaimed = [] } of parts.filter((part) => part.runs > 0)) {
    const campaign = new Campaign(system, plan);
    let totalOfPart = EMPTY_BLOCK;
    for (let from = 0; from < runs && !interrupted && endedBy === undefined; from += BLOCK_RUNS) {
      const done = blockUpToLimit(campaign, from, Math.min(BLOCK_RUNS, runs - from), isLimit);
      totalOfPart = addBlocks(totalOfPart, done.block);
      endedBy = done.endedBy;
      interrupted = (yield total.runs + totalOfPart.runs) === true;
    }
    for (const property of system.properties) {
      const { id } = property;
      const isClaimed = system.isRequired(property) && !unclaimed.includes(id);
      const isNew = !violated.has(id) && !alreadyViolated.includes(id);
      const [first] = failingRunsOf(totalOfPart, id);
      if (isClaimed && isNew && first !== undefined) violated.set(id, counterexampleOf(system, plan, first, isLimit));
    }
    total = addBlocks(total, totalOfPart);
  }
  const exercised = system.properties.flatMap(({ id }, index) => ((total.exercised[index] ?? 0) > 0 ? [id] : []));
  return { runs: total.runs, exercised, violated, interrupted, endedBy };
}

/** A block that throws loses all its results, so its runs are then made again one by one, up to the one that throws. */
function blockUpToLimit<Act, Scenario extends AnyScenario>(
  campaign: Campaign<Act, Scenario>,
  from: number,
  runs: number,
  isLimit: IsLimit,
): { readonly block: BlockResult; readonly endedBy?: Error } {
  try {
    // The hashes of runs serve only to count the distinct ones, and a sample does not report that number.
    return { block: campaign.block(from, runs, WITHOUT_HASHES) };
  } catch (error) {
    if (!isLimit(error)) throw error;
    let block = EMPTY_BLOCK;
    try {
      while (block.runs < runs) block = addBlocks(block, campaign.block(from + block.runs, 1, WITHOUT_HASHES));
    } catch (repeatedError) {
      if (!isLimit(repeatedError)) throw repeatedError;
    }
    return { block, endedBy: error };
  }
}

function counterexampleOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  plan: CampaignPlan<Act, Scenario>,
  failing: FailingRun,
  isLimit: IsLimit,
): RunCounterexample<Act, Scenario> {
  const { run, property } = failing;
  const input = inputOf(plan, failing);
  let shrunk: RunCounterexample<Act, Scenario> | undefined;
  try {
    // A costly last pass would try to shorten the run by adding an early fault. Without that pass, the run may stay longer.
    shrunk = shrink(system, input, property, SKIP_EARLY_FAULT_PASS, QUICK_SHRINK_BUDGET);
  } catch (error) {
    if (!isLimit(error)) throw error;
    /** The failing run has stayed within the limit before, and a budget of one run repeats only that run. */
    shrunk = shrink(system, input, property, SKIP_EARLY_FAULT_PASS, 1);
  }
  if (shrunk === undefined) throw new Error(`run ${run} of ${system.name} violated ${property} once and not again`);
  return shrunk;
}
