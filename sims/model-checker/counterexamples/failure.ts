/** This file turns a counterexample into what the user gets: a summary for the report, a failure file for `finality replay`, and a trace. */

import { draftWord } from '../../../model/shell-word.ts';
import type { Property } from '../../../properties/property.ts';
import type { FailureSummary } from '../../../properties/results/result.ts';
import { scheduleWithOutcomes, seenIn } from '../../../properties/sentences.ts';
import type { Failure } from '../../run/failures/failure.ts';
import { type NamedDraft, traceLines } from '../../run/observations/trace-lines.ts';
import type { Searchable } from '../assembly.ts';
import { type SavedPath, savedPathOfSearch } from '../explorer/saved-path.ts';
import { type Path, traceToViolation } from './path.ts';
import { type CheckedSystem, counterexampleTimeline } from './timeline.ts';

/** The lines of the trace file for the failure with this id. */
export interface FoundTrace {
  readonly id: string;
  readonly lines: readonly string[];
}

/** `finality replay` takes both forms: the steps of a search, and the choices of a seeded run. */
export type FailureFile = SavedPath | Failure;

export interface ReportedFailure {
  readonly summary: FailureSummary;
  readonly file: FailureFile;
  /** Absent if `finality check` does not know the model's properties. */
  readonly trace?: FoundTrace;
}

/** `afterwards` says what follows an endless path. Without it, the property explains the violation from the trace. */
export function failureOf(
  system: NamedDraft & CheckedSystem,
  searchable: Searchable,
  property: Property,
  path: Path,
  afterwards?: string,
): ReportedFailure {
  const file = savedPathOfSearch(system.name, searchable, property.id, path, afterwards !== undefined);
  return { ...describePath(system, file.id, property, path, afterwards), file };
}

export function describePath(
  system: NamedDraft & CheckedSystem,
  id: string,
  property: Property,
  path: Path,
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
      seen: afterwards === undefined ? seenIn(property, trace) : [afterwards],
      schedule: scheduleWithOutcomes(trace),
      steps: path.length,
      replay: replayCommand(id, system),
      run: null,
      ...(timeline !== undefined && { timeline: { ...timeline, ...(afterwards !== undefined && { goesOn: true }) } }),
    },
    trace: { id, lines: traceLines(system, trace) },
  };
}

/** A failure file never loads a user's file by itself, so the command names that file. */
export function replayCommand(id: string, draft: NamedDraft & { readonly replayedUnder?: string | null }): string {
  const isFromFile = draft.written !== undefined || typeof draft.replayedUnder === 'string';
  return `finality replay ${id}${isFromFile ? ` --draft ${draftWord(draft.name)}` : ''}`;
}

/** Returns one sentence for each registry step of a path, up to the violation. */
export const scheduleLines = (path: Path): readonly string[] =>
  scheduleWithOutcomes(traceToViolation(path)).map(({ text }) => text);
