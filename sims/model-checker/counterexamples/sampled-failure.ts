/** Seeded runs go with a search or a proof. This file reports a violation that only such a run has found, in the form of a search's counterexample. */

import { replayableFailure } from '../../run/failures/replayable-failure.ts';
import { type NamedDraft, traceLines } from '../../run/observations/trace-lines.ts';
import { cutAt } from '../../run/run.ts';
import type { Counterexample } from '../../run/shrinking/shrink.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { ReportedFailure } from './failure.ts';

/** `draft` is what the first line of the trace names. Without it, the failure gets no trace. */
export function sampledFailure<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  counterexample: Counterexample<Act, Scenario>,
  draft?: NamedDraft,
): ReportedFailure {
  const { failure: file, summary } = replayableFailure(system, counterexample);
  if (draft === undefined) return { summary, file };
  const lines = traceLines(draft, cutAt(counterexample.run, counterexample.violation));
  return { summary, file, trace: { id: file.id, lines } };
}
