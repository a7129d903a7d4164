/** This file turns a counterexample into what the user gets: a summary for the report, a failure file for `finality replay`, and a trace. */

import { shellWordOfDraftName } from '../../../model/shell-word.ts';
import type { Property } from '../../../properties/property.ts';
import type { FailureSummary } from '../../../properties/results/result.ts';
import { scheduleWithOutcomes, violationLines } from '../../../properties/sentences.ts';
import type { SavedRunFailure } from '../../run/failures/failure.ts';
import { type NamedDraft, traceLines } from '../../run/observations/trace-lines.ts';
import type { ModelWithinBounds } from '../assembly.ts';
import { type SavedPath, savedPathOfSearch } from '../explorer/saved-path.ts';
import { type TracedPath, traceToViolation } from './path.ts';
import { counterexampleTimeline, type SystemWithProperties } from './timeline.ts';

/** The lines of the trace file for the failure with this id. */
export interface FoundTrace {
  readonly id: string;
  readonly lines: readonly string[];
}

/** `finality replay` takes both forms: the steps of a search, and the choices of a seeded run. */
export type FailureFile = SavedPath | SavedRunFailure;

export interface ReportedFailure {
  readonly summary: FailureSummary;
  readonly file: FailureFile;
  /** Absent if `finality check` does not know the model's properties. */
  readonly trace?: FoundTrace;
}

/**
 * Makes the summary, the file and the trace for a path that violates the property. For a liveness property, `afterwards` says what happens
 * after the path's last step, such as a loop that never ends. Without it, the violation is explained from the trace.
 */
export function failureOf(
  system: NamedDraft & SystemWithProperties,
  searchable: ModelWithinBounds,
  property: Property,
  path: TracedPath,
  afterwards?: string,
): ReportedFailure {
  const file = savedPathOfSearch(system.name, searchable, property.id, path, afterwards !== undefined);
  return { ...describePath(system, file.id, property, path, afterwards), file };
}

/** Makes the summary and the trace of a failure whose `id` is known. `afterwards` is the same as for `failureOf`. */
export function describePath(
  system: NamedDraft & SystemWithProperties,
  id: string,
  property: Property,
  path: TracedPath,
  afterwards?: string,
): Required<Omit<ReportedFailure, 'file'>> {
  const trace = traceToViolation(path);
  const timeline = path.states && counterexampleTimeline(path, path.states, system, property);
  return {
    summary: {
      id,
      property: property.id,
      rule: property.rule,
      clauses: property.clauses,
      draft: system.name,
      scenario: 'every schedule within the bounds',
      // `seen` has the sentences that name the violating observation, and the earlier one that it conflicts with.
      seen: afterwards === undefined ? violationLines(property, trace) : [afterwards],
      schedule: scheduleWithOutcomes(trace),
      steps: path.length,
      replay: replayCommand(id, system),
      // Only a failure of a campaign has the index of a run.
      run: null,
      // `goesOn` tells the report that the run continues after the last event that is shown.
      ...(timeline !== undefined && { timeline: { ...timeline, ...(afterwards !== undefined && { goesOn: true }) } }),
    },
    trace: { id, lines: traceLines(system, trace) },
  };
}

/**
 * Returns the command that replays a failure. A failure file never loads a user's draft file by itself, so the command names that file. A
 * draft comes from a file if it has `written`, which holds the file's edits, or a string in `replayedUnder`.
 */
export function replayCommand(id: string, draft: NamedDraft & { readonly replayedUnder?: string | null }): string {
  const isFromFile = draft.written !== undefined || typeof draft.replayedUnder === 'string';
  return `finality replay ${id}${isFromFile ? ` --draft ${shellWordOfDraftName(draft.name)}` : ''}`;
}

/** Returns one sentence for each registry step of a path, up to the violation. */
export const scheduleLines = (path: TracedPath): readonly string[] =>
  scheduleWithOutcomes(traceToViolation(path)).map(({ text }) => text);
