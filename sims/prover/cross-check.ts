/**
 * Seeded runs under the faults of a proof. The checker shares the prover's steps, so it cannot notice a mistake in them. The
 * simulator has steps of its own.
 */
import { counting, type Slices } from '../model-checker/slices.ts';
import type { CampaignPlan } from '../run/campaign/campaign.ts';
import { type SamplePart, sampling } from '../run/campaign/sample.ts';
import type { Counterexample } from '../run/shrinking/shrink.ts';
import type { AnyScenario, System } from '../system.ts';
import type { Refutation } from './refutation.ts';

export interface CrossChecked {
  readonly runs: number;
  readonly violated: ReadonlyMap<string, Refutation>;
}

/** Shares out so many runs among the proof's sets of faults. */
export type CrossCheck = (runs: number) => Slices<CrossChecked>;

type CrossCheckPlan<Act, Scenario extends AnyScenario> = Omit<CampaignPlan<Act, Scenario>, 'seed'> &
  Pick<SamplePart<Act, Scenario>, 'unclaimed'>;

export function crossCheckOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  plans: readonly CrossCheckPlan<Act, Scenario>[],
  report: (run: Counterexample<Act, Scenario>) => Refutation,
): CrossCheck {
  return function* crossChecking(runs) {
    const parts = plans.map(({ unclaimed = [], ...plan }) => ({
      plan: { ...plan, seed: '1' },
      unclaimed,
      runs: Math.ceil(runs / plans.length),
    }));
    const sample = yield* counting('seeded runs', sampling(system, parts));
    return { runs: sample.runs, violated: new Map([...sample.violated].map(([id, run]) => [id, report(run)])) };
  };
}
