/**
 * `finality verify` adds some seeded runs of the simulator to its search. This file reports a violation that only such a
 * run has found, in the same form as a counterexample of the search.
 */
import type { Property } from '../../../properties/property.ts';
import type { NamedDraft } from '../../run/observations/trace-lines.ts';
import { cutAt } from '../../run/run.ts';
import type { Counterexample } from '../../run/shrinking/shrink.ts';
import { failureTimeline } from '../../run/timeline/failure-timeline.ts';
import type { AnyScenario, System } from '../../system.ts';
import { failureOf, type ReportedFailure } from './failure.ts';
import type { Path } from './path.ts';
import type { CheckedSystem } from './timeline.ts';

/** `draft` is what the first line of the trace file names. `system` has made the run, and `act` goes into the failure's id. */
export function sampledFailure<Act, Scenario extends AnyScenario>(
  draft: NamedDraft & CheckedSystem,
  system: System<Act, Scenario>,
  act: Act,
  { run, violation, length }: Counterexample<Act, Scenario>,
): ReportedFailure {
  const property = system.properties.find(({ id }) => id === violation.property) as Property;
  const observations = cutAt(run, violation);
  const path: Path = { steps: [], trace: observations, lastIndex: observations.length - 1, length: length.steps };
  const scenario = run.scenario.name;
  const { summary, trace } = failureOf(draft, { act, scenario }, property, path, []);
  const timeline = failureTimeline(system, run, violation);
  return { summary: { ...summary, scenario: `seeded runs, ${scenario}`, timeline }, trace };
}
