/** This file turns a counterexample into what the user gets: a summary for the report, and a trace for `finality check`. */
import { actDigest } from '../../../model/composite/digest.ts';
import type { Property } from '../../../properties/property.ts';
import type { FailureSummary } from '../../../properties/results/result.ts';
import { scheduleWithOutcomes, seenIn } from '../../../properties/sentences.ts';
import { type NamedDraft, traceLines } from '../../run/observations/trace-lines.ts';
import { type Path, traceToViolation } from './path.ts';
import { type CheckedSystem, counterexampleTimeline } from './timeline.ts';

/** The lines of the trace file for the failure with this id. */
export interface FoundTrace {
  readonly id: string;
  readonly lines: readonly string[];
}

export interface ReportedFailure {
  readonly summary: FailureSummary;
  readonly trace: FoundTrace;
}

/**
 * `setting` says what was searched and within which bounds. It goes into the id, so that failures of different searches
 * differ. `explanation` is for a violation that the trace alone does not show, such as an endless loop after its end. If it
 * is empty, the property explains the violation from the trace.
 */
export function failureOf(
  system: NamedDraft & CheckedSystem,
  setting: object,
  property: Property,
  path: Path,
  explanation: readonly string[],
): ReportedFailure {
  const trace = traceToViolation(path);
  const id = `${property.id}-${shortDigest({ draft: system.name, property: property.id, ...setting, schedule: trace })}`;
  const isExplained = explanation.length > 0;
  const timeline = path.states && counterexampleTimeline(path, path.states, system, property);
  return {
    summary: {
      id,
      property: property.id,
      rule: property.rule,
      clauses: property.clauses,
      draft: system.name,
      scenario: 'every schedule within the bounds',
      seen: isExplained ? explanation : seenIn(property, trace),
      schedule: scheduleWithOutcomes(trace),
      steps: path.length,
      replay: `finality check .finality/failures/${id}.trace.ndjson`,
      run: null,
      ...(timeline !== undefined && { timeline: { ...timeline, ...(isExplained && { goesOn: true }) } }),
    },
    trace: { id, lines: traceLines(system, trace) },
  };
}

/** Returns the first ten hexadecimal digits of the SHA-256 of a JSON value. */
export const shortDigest = (content: object): string =>
  actDigest(content as never).slice('sha256:'.length, 'sha256:'.length + 10);

/** Returns one sentence for each registry step of a path, up to the violation. */
export const scheduleLines = (path: Path): readonly string[] =>
  scheduleWithOutcomes(traceToViolation(path)).map(({ text }) => text);
