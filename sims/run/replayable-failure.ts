/** A violating run of a cross-check as a failure file, which `finality replay` takes. */
import type { FailureSummary } from '../../properties/results/result.ts';
import type { AnyScenario, System } from '../system.ts';
import { type Failure, failureOf, summaryOf } from './failure.ts';
import { failureTimeline } from './failure-timeline.ts';
import type { Counterexample } from './shrink.ts';

export function replayableFailure<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  run: Counterexample<Act, Scenario>,
): { readonly failure: Failure; readonly summary: FailureSummary } {
  const failure = failureOf(system, run);
  const summary = summaryOf(system as System, run, null, failure);
  const timeline = failureTimeline(system, run.run, run.violation);
  return { failure, summary: { ...summary, scenario: `seeded runs, ${summary.scenario}`, timeline } };
}
