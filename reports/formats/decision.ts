/**
 * Shows the decision of `finality gate` in a CI system: as GitHub annotations, and as Markdown for the job's summary. A decision is a list of
 * reasons, each with the answer `yes`, `no` or `missing`. A reason with `repeatedCheck` only shows a bug again, and gets no annotation.
 */
import { NO_COLOURS } from '../colours.ts';
import type { Decision } from '../policy/reason.ts';
import { decisionText } from '../policy/text.ts';
import type { RecordWithPath } from '../run/parts.ts';
import type { RecordWithTimings } from '../run/record.ts';
import { annotations, errorAnnotation } from './annotations.ts';
import { markdownOfRuns } from './several.ts';

const MAX_REASONS = 10;
const MAX_LINE = 2_000;

/** Returns the runs that have not passed and to which the gate objects. A run whose failures the baseline accepts is not among them. */
const failedRuns = ({ reasons }: Decision, runs: readonly RecordWithPath[]): readonly RecordWithPath[] =>
  runs.filter(
    ({ path, record }) =>
      record.end?.conclusion !== 'held' && reasons.some(({ run, answer }) => run === path && answer !== 'yes'),
  );

/** Empty for a yes. The reasons come first and share one annotation, since GitHub shows only ten. */
export function decisionAnnotations(decision: Decision, runs: readonly RecordWithPath[]): string {
  if (decision.answer === 'yes') return '';
  const reasons = decision.reasons
    .filter(({ answer, repeatedCheck }) => answer !== 'yes' && repeatedCheck === undefined)
    .map(({ about, why }) => `${about}: ${why}`);
  const more = reasons.length > MAX_REASONS ? [`The log has ${reasons.length - MAX_REASONS} more.`] : [];
  const failed = failedRuns(decision, runs).map(({ record }) => record);
  const refusal = errorAnnotation('The CI gate says no', [...reasons.slice(0, MAX_REASONS), ...more]);
  return failed.length === 0 ? refusal : `${refusal}${annotations(...failed)}`;
}

/** The summary begins with what explains the answer: the runs that have failed, or else the table of reasons. */
export function decisionMarkdown(decision: Decision, runs: readonly (RecordWithPath & RecordWithTimings)[]): string {
  /** The table is an indented code block, because no text of a record can end such a block. */
  const table = decisionText(decision, NO_COLOURS).replace(/^.+/gm, (line) => `    ${line.slice(0, MAX_LINE)}`);
  const ofGate = `## composite-finality gate: ${decision.answer === 'yes' ? 'yes' : 'no'}\n\n${table}\n`;
  if (runs.length === 0) return ofGate;
  const sections = [ofGate, markdownOfRuns(runs)];
  return (failedRuns(decision, runs).length > 0 ? sections.toReversed() : sections).join('\n');
}
