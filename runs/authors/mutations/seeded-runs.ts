/**
 * Runs a mutant in the simulator until every expected property is violated, and shrinks the failing runs. The shortest
 * run is also replayed without the mutation, to show that the mutation is its cause.
 */

import type { FamilyMutation } from '../../../model/family/family.ts';
import { isPropertyId } from '../../../properties/registry.ts';
import type { KillResult, MutationRowResult } from '../../../properties/results/result.ts';
import { failingRunsOf } from '../../../sims/run/campaign/block-result.ts';
import type { CampaignPlan } from '../../../sims/run/campaign/campaign.ts';
import type { CampaignJobRunner } from '../../../sims/run/campaign/jobs.ts';
import { type BlockOptions, runUntilViolated } from '../../../sims/run/campaign/run-blocks.ts';
import { runsWithoutViolation } from '../../../sims/run/run.ts';
import { type FoundFailure, shortestFailureOf } from '../../../sims/run/shrinking/shortest-failures.ts';
import type { System } from '../../../sims/system.ts';
import { whyRegistryDiffers } from './expectations.ts';
import type { DraftWithSuffix } from './mutants.ts';

export interface JudgedMutation {
  readonly row: MutationRowResult;
  readonly found: readonly FoundFailure[];
}

export interface MutantRunOptions extends BlockOptions {
  /** Number of failing runs per property that are shrunk before the shortest is kept. */
  readonly enough: number;
  /** A mutant that passes this many runs has survived. */
  readonly limit: number;
  /** The draft for the schedules; absent: the reference. */
  readonly draftWith?: DraftWithSuffix;
}

/** A mutant, the same draft without the mutation, and the properties that must tell them apart. */
export interface MutantTest {
  readonly mutation: Pick<FamilyMutation, 'id' | 'title' | 'clauses'>;
  readonly mutant: System;
  readonly original: System;
  readonly plan: CampaignPlan;
  /** Each expected property, with the expected length of its shortest counterexample if that is known. */
  readonly caughtBy: readonly { readonly by: string; readonly steps: number | null }[];
}

export async function judgeMutantInSeededRuns(
  runner: CampaignJobRunner,
  { mutation: { id, title, clauses }, mutant, original, plan, caughtBy }: MutantTest,
  options: Omit<MutantRunOptions, 'enough'> & { readonly enough?: number },
): Promise<JudgedMutation> {
  const properties = caughtBy.map(({ by }) => by).filter(isPropertyId);
  if (properties.length !== caughtBy.length) throw new RangeError(`${id} expects no property of ours`);
  const total = await runUntilViolated(runner, mutant, plan, properties, options.limit, options);
  const found: FoundFailure[] = [];
  const kills: KillResult[] = [];
  for (const [index, by] of properties.entries()) {
    const failing = failingRunsOf(total, by).slice(0, options.enough);
    const shortest = await shortestFailureOf(runner, mutant, plan, failing);
    const isExercised = (total.exercised[mutant.properties.findIndex((each) => each.id === by)] ?? 0) > 0;
    if (shortest !== undefined) found.push(shortest);
    kills.push({
      by,
      outcome: shortest !== undefined ? 'killed' : isExercised ? 'survived' : 'not exercised',
      registrySteps: caughtBy[index]?.steps ?? null,
      steps: shortest?.summary.steps ?? null,
      run: failing[0]?.run ?? null,
      failure: shortest?.summary ?? null,
      acceptedDifference: whyRegistryDiffers(id, by),
      cases: [],
      cleanWithoutMutation: shortest !== undefined && runsWithoutViolation(original, shortest.failure),
    });
  }
  // These are the properties that have failed too, although the registry does not expect that.
  const alsoViolated = mutant.properties.flatMap((each, index) =>
    (total.violations[index] ?? 0) > 0 && !properties.includes(each.id) ? [each.id] : [],
  );
  const draft = mutant.name;
  return {
    row: { mutation: id, title, clauses, judgedBy: 'simulator', draft, runs: total.runs, kills, alsoViolated },
    found,
  };
}
