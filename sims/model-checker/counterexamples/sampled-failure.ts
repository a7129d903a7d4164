/**
 * `finality verify` and `finality prove` cross-check their results with seeded runs of the simulator. This file reports a violation that only
 * such a run has found, in the form of a search's counterexample: a summary, a failure file and a trace.
 */

import { replayableFailure } from '../../run/failures/replayable-failure.ts';
import { type NamedDraft, traceLines } from '../../run/observations/trace-lines.ts';
import { traceUntilViolation } from '../../run/run.ts';
import type { RunCounterexample } from '../../run/shrinking/shrink.ts';
import type { AnyScenario, System } from '../../system.ts';
import type { ReportedFailure } from './failure.ts';

/** `draft` is named in the first line of the trace, which ends at the violation. Without a draft, the failure gets no trace. */
export function sampledFailure<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  counterexample: RunCounterexample<Act, Scenario>,
  draft?: NamedDraft,
): ReportedFailure {
  const { failure: file, summary } = replayableFailure(system, counterexample);
  if (draft === undefined) return { summary, file };
  const lines = traceLines(draft, traceUntilViolation(counterexample.run, counterexample.violation));
  return { summary, file, trace: { id: file.id, lines } };
}
