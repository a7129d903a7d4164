/**
 * A job summary in GitHub's Markdown: the conclusion, the failed checks, and the shortest counterexamples as diagrams.
 * Everything is limited, because GitHub drops a summary of more than 1 MiB completely.
 */

import { isWarning, type Remark } from '../../properties/results/remarks/index.ts';
import { formatNumber } from '../characters.ts';
import type { Check } from '../check.ts';
import { comparisonReport } from '../comparison-report.ts';
import { duplicateFailures } from '../explanation/causes.ts';
import { type Cause, causesOf } from '../explanation/index.ts';
import { warningText } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import { isComparisonRow } from '../run/comparison-facts.ts';
import { isWarningFact } from '../run/migrations/unnamed-warnings.ts';
import type { RunRecord, RunTimings } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { conclusionText } from '../text/conclusion.ts';
import { comparisonMarkdown } from './comparison-markdown.ts';
import { causesNotInEarlierRuns } from './earlier-causes.ts';
import { checksToReport, unpassedChecksByCause } from './judged-checks.ts';
import { escapeMarkdown } from './markdown-text.ts';
import { sequenceDiagram } from './sequence-diagram.ts';

/** The most items of each kind that a summary lists. `OPEN` limits the checks that have not passed. */
const OPEN = 50;
const FACTS = 50;
const REMARKS = 50;
const COUNTEREXAMPLES = 3;
const SEEN = 3;
const NOTES = 8;

/** `earlier` has the runs that come before this one in the same summary. A bug that one of them has shown is not explained again. */
export function markdown(run: RunRecord, envelope: RunTimings | null, earlier: readonly RunRecord[] = []): string {
  const checks = checksToReport(run);
  const comparison = comparisonReport(run.about, checks);
  const lines = [
    ...(comparison === undefined ? failureLines(run, checks, earlier) : comparisonMarkdown(comparison)),
    ...remarkLines(remarksOfRun(run)),
    '',
    '<details><summary>What was run</summary>',
    '',
    ...factTable(run, envelope),
    '',
    '</details>',
  ];
  return `${lines.join('\n')}\n`;
}

function failureLines(run: RunRecord, checks: readonly Check[], earlier: readonly RunRecord[]): readonly string[] {
  const repeated = duplicateFailures(run.header.kind === 'conformance' ? checks : []);
  const open = unpassedChecksByCause(checks).filter((check) => !repeated.has(check));
  return [
    `### composite-finality ${run.header.kind}: ${conclusionText(checks, remarksOfRun(run), shortRunCaveat([run]))}`,
    ...causesNotInEarlierRuns(causesOf(checks), run, earlier)
      .slice(0, COUNTEREXAMPLES)
      .flatMap((cause) => ['', ...section(cause)]),
    ...(open.length === 0 ? [] : ['', ...openTable(open)]),
  ];
}

function remarkLines(remarks: readonly Remark[]): readonly string[] {
  const lineOf = (each: Remark): string =>
    isWarning(each)
      ? `- Warning: ${escapeMarkdown(warningText(each))}`
      : `- ${each.kind === 'note' ? 'Note' : 'Not tested'}: ${escapeMarkdown(each.text)}`;
  const more = remarks.length - REMARKS;
  const lines = [...remarks.slice(0, REMARKS).map(lineOf), ...(more > 0 ? [`- ${more} more.`] : [])];
  return lines.length === 0 ? [] : ['', ...lines];
}

function openTable(open: readonly Check[]): readonly string[] {
  const rows = open
    .slice(0, OPEN)
    .map(({ verdict, name, why }) => `| ${verdict} | ${escapeMarkdown(name)} | ${escapeMarkdown(why)} |`);
  const more = open.length - OPEN;
  return ['| verdict | check | why |', '| --- | --- | --- |', ...rows, ...(more > 0 ? ['', `${more} more.`] : [])];
}

function factTable({ header, about }: RunRecord, envelope: RunTimings | null): readonly string[] {
  const facts = [
    { name: 'release', value: header.release },
    ...(header.artifact === null ? [] : [{ name: 'file', value: header.artifact }]),
    ...about.filter((fact) => !isComparisonRow(fact) && !isWarningFact(fact)).slice(0, FACTS),
    ...(envelope === null
      ? []
      : [{ name: 'seconds', value: Math.max(0, Math.round((envelope.endedAt - envelope.startedAt) / 1000)) }]),
  ];
  return [
    '| fact | value |',
    '| --- | --- |',
    ...facts.map(
      ({ name, value }) =>
        `| ${escapeMarkdown(name)} | ${escapeMarkdown(typeof value === 'number' ? formatNumber(value) : value)} |`,
    ),
  ];
}

function section({ example: { evidence, explanation }, others }: Cause): readonly string[] {
  const { harm, rules, keySteps, cause, fix, seen, notes, replay } = explanation;
  const diagram = sequenceDiagram(evidence.schedule);
  const item = (name: string, text: string | null) =>
    text === null ? [] : [`- ${escapeMarkdown(name)}: ${escapeMarkdown(text)}`];
  return [
    `#### ${escapeMarkdown(harm)} (${escapeMarkdown(rules.join(', '))})`,
    '',
    ...keySteps.flatMap(({ number, text }) => item(`Step ${number}`, text)),
    ...item('Cause', cause),
    ...item('Fix', fix),
    ...seen.slice(0, SEEN).flatMap((text) => item('Seen', text)),
    ...notes.slice(0, NOTES).flatMap(({ label, text }) => item(label, text)),
    ...item('Also', others.length === 0 ? null : `${formatNumber(others.length)} more with the same cause`),
    `- Replay: <code>${escapeMarkdown(replay)}</code>`,
    ...(diagram.length === 0 ? [] : ['', '```mermaid', ...diagram, '```']),
  ];
}
