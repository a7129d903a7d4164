/** The result of an exploration for people: why it ended, and each violation as a schedule and as a trace. */

import { actDigest } from '../../model/composite/digest.ts';
import type { Property } from '../../properties/property.ts';
import type { FailureSummary, VerificationResult } from '../../properties/results/result.ts';
import { scheduleWithOutcomes, seenIn } from '../../properties/sentences.ts';
import type { Failure } from '../run/failures/failure.ts';
import { type NamedDraft, traceLines } from '../run/observations/trace-lines.ts';
import type { Path } from './counterexamples/path.ts';
import { type CheckedSystem, wayTimeline } from './counterexamples/timeline.ts';
import type { SavedPath } from './explorer/saved-path.ts';
import type { SearchOptions, SearchResult } from './search/options.ts';

/** A schedule that violates a property, as the lines of a trace. */
export interface FoundTrace {
  readonly id: string;
  readonly lines: readonly string[];
}

export interface Verified {
  /** By property: the warning, among those of the result, that it may be unable to fail. */
  readonly vacuous?: ReadonlyMap<string, string> | undefined;
  readonly result: VerificationResult;
  readonly traces: readonly FoundTrace[];
  /** The same schedules as files for `replay`, where a trace alone cannot be judged. */
  readonly walks?: readonly SavedPath[];
  /** The failure files of what only seeded runs have found. */
  readonly failingRuns?: readonly Failure[];
  readonly interrupted: boolean;
  /** For the author of a change that never came up: a description of it. */
  readonly withoutEffect?: string | undefined;
}

export function boundedBecause(
  { ended, states }: Pick<SearchResult, 'ended' | 'states'>,
  { mostStates, mostBytes }: Pick<SearchOptions, 'mostStates' | 'mostBytes'>,
): string | null {
  switch (ended) {
    case 'complete':
    case 'found':
      return null;
    case 'ample':
      return `left after ${states} states, as something is violated already`;
    case 'states':
      return `more than ${mostStates} states`;
    case 'memory':
      return `more than ${Math.floor(mostBytes / 2 ** 20)} MiB`;
    case 'interrupted':
      return `interrupted after ${states} states`;
  }
}

/**
 * `subject`: what was explored, and how far. It is part of the id, so that failures of different explorations have
 * different ids.
 */
export function failureOf(
  draft: NamedDraft & CheckedSystem,
  subject: object,
  property: Property,
  way: Path,
  seen: readonly string[],
): { readonly summary: FailureSummary; readonly trace: FoundTrace } {
  const { id, rule, clauses } = property;
  const cut = way.trace.slice(0, way.at + 1);
  const content = { draft: draft.name, property: id, ...subject, schedule: cut };
  const digest = actDigest(content as never).slice('sha256:'.length, 'sha256:'.length + 10);
  const name = `${id}-${digest}`;
  return {
    summary: {
      id: name,
      property: id,
      rule,
      clauses,
      draft: draft.name,
      scenario: 'every schedule within the bounds',
      seen: seen.length > 0 ? seen : seenIn(property, cut),
      schedule: scheduleWithOutcomes(cut),
      steps: way.length,
      replay: `finality check .finality/failures/${name}.trace.ndjson`,
      run: null,
      ...(way.path === undefined
        ? {}
        : { timeline: { ...wayTimeline(way.path, way, draft, property), ...(seen.length > 0 && { goesOn: true }) } }),
    },
    trace: { id: name, lines: traceLines(draft, cut) },
  };
}

/** The registry steps of a path in words, up to the end of the violation. */
export const scheduleLines = ({ trace, at }: Path): readonly string[] =>
  scheduleWithOutcomes(trace.slice(0, at + 1)).map(({ text }) => text);

/** Whether the search is complete, and every required property has held. */
export const allHold = ({ result, interrupted }: Verified): boolean =>
  !interrupted &&
  result.bounded === null &&
  result.properties.every(({ required, verdict }) => !required || verdict === 'held');
