/**
 * A long campaign should show early that something is wrong. This class makes the first few runs of the campaign's plan in the current
 * thread, and shrinks the first violation roughly, so that it can be printed at once. The campaign's result does not depend on it.
 */
import type { FailureSummary } from '../../../properties/results/result.ts';
import type { AnyScenario, System } from '../../system.ts';
import { failureOf } from '../failures/failure.ts';
import { summaryOf } from '../failures/summary.ts';
import { QUICK_SHRINK_BUDGET, SKIP_EARLY_FAULT_PASS, shrink } from '../shrinking/shrink.ts';
import type { FailingRun } from './block-result.ts';
import { Campaign, type CampaignPlan, inputOf, WITHOUT_HASHES } from './campaign.ts';

/** So many runs find the bug of most wrong drafts, and take a fraction of a second under a right one. */
const RUNS_FOR_FAILURE = 400;
const BLOCK_RUNS = 20;

export class CampaignPreview<Act, Scenario extends AnyScenario> {
  private readonly system: System<Act, Scenario>;
  private readonly plan: CampaignPlan<Act, Scenario>;
  private readonly campaign: Campaign<Act, Scenario>;

  constructor(system: System<Act, Scenario>, plan: CampaignPlan<Act, Scenario>) {
    this.system = system;
    this.plan = plan;
    this.campaign = new Campaign(system, plan);
  }

  /** Makes the first runs of the plan, until one violates a required property. */
  firstFailure(): FailureSummary | undefined {
    for (let from = 0; from < RUNS_FOR_FAILURE; from += BLOCK_RUNS) {
      const found = this.firstFailureAmong(this.campaign.block(from, BLOCK_RUNS, WITHOUT_HASHES).failing);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  /** Shrinks and summarizes the first of these runs that violates a required property. */
  firstFailureAmong(failing: readonly FailingRun[]): FailureSummary | undefined {
    const { system, plan } = this;
    const required = system.properties.filter((property) => system.isRequired(property)).map(({ id }) => id);
    const first = failing.find(({ property }) => required.includes(property));
    if (first === undefined) return undefined;
    // Adding an early fault is a costly last pass of shrinking, which a preview can do without.
    const shrunk = shrink(system, inputOf(plan, first), first.property, SKIP_EARLY_FAULT_PASS, QUICK_SHRINK_BUDGET);
    return shrunk && summaryOf(system as System, shrunk, first.run, failureOf(system, shrunk));
  }

  /** Makes the first runs of the plan, until `isReached` says that they have done enough, or at most `mostRuns` of them. */
  runUntil(isReached: () => boolean, mostRuns: number): void {
    for (let done = 0; !isReached() && done < mostRuns;) {
      // A call of `isReached` costs as much as many runs, so it is made ever more rarely.
      const runs = Math.min(Math.max(BLOCK_RUNS, done), mostRuns - done);
      this.campaign.block(done, runs, WITHOUT_HASHES);
      done += runs;
    }
  }
}
