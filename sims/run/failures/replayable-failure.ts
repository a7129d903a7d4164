/**
 * `verify` and `prove` cross-check their results with a few seeded runs. This file turns a counterexample of those runs into a failure
 * file for `finality replay`, and into a summary which says that seeded runs have found it.
 */
import type { FailureSummary } from '../../../properties/results/result.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { RunCounterexample } from '../shrinking/shrink.ts';
import { failureTimeline } from '../timeline/failure-timeline.ts';
import { failureOf, type SavedRunFailure } from './failure.ts';
import { summaryOf } from './summary.ts';

export function replayableFailure<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  counterexample: RunCounterexample<Act, Scenario>,
): { readonly failure: SavedRunFailure; readonly summary: FailureSummary } {
  const failure = failureOf(system, counterexample);
  const summary = summaryOf(system as System, counterexample, null, failure);
  const timeline = failureTimeline(system, counterexample.run, counterexample.violation);
  return { failure, summary: { ...summary, scenario: `seeded runs, ${summary.scenario}`, timeline } };
}
