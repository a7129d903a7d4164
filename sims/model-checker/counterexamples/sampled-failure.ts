/** A violation that a seeded run has found, in the form in which a search reports its own. */
import type { Property } from '../../../properties/property.ts';
import { cutAt } from '../../run/run.ts';
import type { Counterexample } from '../../run/shrinking/shrink.ts';
import { failureTimeline } from '../../run/timeline/failure-timeline.ts';
import type { AnyScenario, System } from '../../system.ts';
import { failureOf } from '../verification-result.ts';
import type { Path } from './path.ts';

/** `draft`: what the trace's first line says of the draft. `subject`: what was run, for the failure's id. */
export function sampledFailure<Act, Scenario extends AnyScenario>(
  draft: Parameters<typeof failureOf>[0],
  system: System<Act, Scenario>,
  subject: Act,
  { run, violation, length }: Counterexample<Act, Scenario>,
): ReturnType<typeof failureOf> {
  const property = system.properties.find(({ id }) => id === violation.property) as Property;
  const cut = cutAt(run, violation);
  const way: Path = { steps: [], trace: cut, at: cut.length - 1, length: length.steps };
  const scenario = run.scenario.name;
  const { summary, trace } = failureOf(draft, { act: subject, scenario }, property, way, []);
  const timeline = failureTimeline(system, run, violation);
  return { summary: { ...summary, scenario: `seeded runs, ${scenario}`, timeline }, trace };
}
