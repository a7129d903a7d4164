/**
 * This file cross-checks a proof with seeded runs under the same faults. The checker shares its moves with the search, so it cannot notice a
 * mistake in those moves. The simulator computes its steps with code of its own, so it can.
 */
import type { ReportedFailure } from '../model-checker/counterexamples/failure.ts';
import { sampledFailure } from '../model-checker/counterexamples/sampled-failure.ts';
import { type InterruptibleWork, withCountAsProgress } from '../model-checker/slices.ts';
import type { CampaignPlan } from '../run/campaign/campaign.ts';
import { makingSampleRuns, type SamplePart } from '../run/campaign/sample.ts';
import type { NamedDraft } from '../run/observations/trace-lines.ts';
import type { AnyScenario, System } from '../system.ts';

export interface CrossChecked {
  readonly runs: number;
  /** Each violated property has a counterexample under its id. */
  readonly violated: ReadonlyMap<string, ReportedFailure>;
}

/** A cross-check makes about so many runs, divided evenly among its plans. */
export type CrossCheck = (runs: number) => InterruptibleWork<CrossChecked>;

/** A plan has an act and its scenarios. `unclaimed` lists the properties that need not hold for that act. */
type CrossCheckPlan<Act, Scenario extends AnyScenario> = Omit<CampaignPlan<Act, Scenario>, 'seed'> &
  Pick<SamplePart<Act, Scenario>, 'unclaimed'>;

/** Returns the cross-check of a system, whose runs have a fixed seed. If `traced` is given, each failure also gets a trace that names this draft. */
export function crossCheckOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  plans: readonly CrossCheckPlan<Act, Scenario>[],
  traced?: NamedDraft,
): CrossCheck {
  return function* crossChecking(runs) {
    const parts = plans.map(({ unclaimed = [], ...plan }) => ({
      plan: { ...plan, seed: '1' },
      unclaimed,
      runs: Math.ceil(runs / plans.length),
    }));
    const sample = yield* withCountAsProgress('seeded runs', makingSampleRuns(system, parts));
    return {
      runs: sample.runs,
      violated: new Map([...sample.violated].map(([id, run]) => [id, sampledFailure(system, run, traced)])),
    };
  };
}
