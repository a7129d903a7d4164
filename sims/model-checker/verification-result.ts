/** This file defines what a verification returns, and turns the results of searches into the parts of a report. */
import type { TablesAfterRun } from '../../model/composite/changed-transitions.ts';
import { withNames } from '../../properties/party-names.ts';
import type { Property } from '../../properties/property.ts';
import type { VerificationResult } from '../../properties/results/result.ts';
import type { PropertyVerdict } from '../../properties/results/verdict.ts';
import type { NamedDraft } from '../run/observations/trace-lines.ts';
import { type FailureFile, type FoundTrace, failureOf, type ReportedFailure } from './counterexamples/failure.ts';
import type { SystemWithProperties } from './counterexamples/timeline.ts';
import { type ClosureCheckResult, closureCounterexamples } from './liveness/closure.ts';
import type { StateSearchOptions } from './search/options.ts';
import type { StateSearchResult } from './search/result.ts';
import type { Reductions } from './successors/state-space.ts';

export interface VerificationOutput {
  /** What the report shows, and what `--json` prints. */
  readonly result: VerificationResult;
  /** The trace file of each failure. */
  readonly traces: readonly FoundTrace[];
  /** The file of each failure, for `finality replay`. */
  readonly files: readonly FailureFile[];
  /** The machines' tables, which record the transitions that were taken. The engine for a user's own models has none. */
  readonly tables?: readonly TablesAfterRun[];
  readonly interrupted: boolean;
  /** If the draft changes something that has never come up, this tells its author so. */
  readonly withoutEffect?: string | undefined;
}

export type SearchSizeLimits = Pick<StateSearchOptions, 'mostStates' | 'mostBytes'>;

/** The reason why a liveness property has no verdict if the user has turned its check off. */
export const CLOSURE_LEFT_OUT_REASON = 'left out by --no-closure';

/** Whether the search is complete, and every required property has held. */
export const allHold = ({ result, interrupted }: VerificationOutput): boolean =>
  !interrupted &&
  result.bounded === null &&
  result.properties.every(({ required, verdict }) => !required || verdict === 'held');

/** Returns the verdict on a safety property. Only a complete search can say that a property holds. */
export function verdictOf(id: string, { violated, exercised, ended }: StateSearchResult): PropertyVerdict {
  if (violated.some((violation) => violation.id === id)) return 'violated';
  if (ended !== 'complete') return 'not judged';
  return exercised.includes(id) ? 'held' : 'not exercised';
}

/** Returns the fields of a report that describe the search itself. */
export function searchFigures(
  searched: StateSearchResult,
  options: SearchSizeLimits & Reductions & Pick<StateSearchOptions, 'order' | 'skipsSpentFaults'>,
) {
  const { states, edges, changingEdges, depth, bytes } = searched;
  const reductions = [
    ...(searched.symmetry ? ['symmetry'] : []),
    ...(options.deadMessages ? ['messages that no party reacts to'] : []),
    ...(options.skipsSpentFaults === true ? ['faults that leave no trace'] : []),
  ];
  const bounded = whySearchStoppedEarly(searched, options);
  return { reductions, order: options.order, bounded, states, edges, changingEdges, depth, bytes };
}

/** Says why a search has stopped early, or returns null if it has done all that it was asked to do. */
export function whySearchStoppedEarly(
  { ended, states }: Pick<StateSearchResult, 'ended' | 'states'>,
  { mostStates, mostBytes }: SearchSizeLimits,
): string | null {
  switch (ended) {
    case 'complete':
    case 'found':
      return null;
    case 'violated':
      return `left after ${states} states, as something is violated already`;
    case 'states':
      return `more than ${mostStates} states`;
    case 'memory':
      return `more than ${Math.floor(mostBytes / 2 ** 20)} MiB`;
    case 'interrupted':
      return `interrupted after ${states} states`;
  }
}

/** Says why a check of closure has no verdict, or returns null if it has one. */
export const whyClosureIsNotJudged = ({ verdict }: ClosureCheckResult): string | null =>
  verdict === 'not judged' ? 'the graph of all ways has too many states to be judged' : null;

/** Turns the counterexample of a liveness check, if it has one, into a failure for the report. */
export const failuresOfClosure = (
  system: NamedDraft & SystemWithProperties,
  property: Property,
  closure: ClosureCheckResult,
): readonly ReportedFailure[] =>
  closureCounterexamples(closure).map(({ path, afterwards }) =>
    failureOf(system, closure.searchable, property, path, withNames(afterwards, system.names)),
  );

/** Splits failures into their summaries for the report, their files for `finality replay`, and their traces. */
export const splitFailures = (failures: readonly ReportedFailure[]) => ({
  summaries: failures.map(({ summary }) => summary),
  files: failures.map(({ file }) => file),
  traces: failures.flatMap(({ trace }) => trace ?? []),
});
