/**
 * Prints one report of several runs, such as all runs of a CI job. The report fails if any run has failed. Formats with one root, such as
 * JUnit, have their own function for several runs, and the others are concatenated. `context` has
 * the colours and look-ups that formats need.
 */

import { countWithNoun } from '../characters.ts';
import { conclusionOf } from '../checks.ts';
import { runsPage } from '../html/index.ts';
import { warningCount } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import type { RecordWithTimings, RunRecord } from '../run/record.ts';
import { shortRunCaveat } from '../run/short-run.ts';
import { annotations } from './annotations.ts';
import { ctrfOfRuns } from './ctrf.ts';
import { type FormatContext, formatted, type RunFormat } from './index.ts';
import { checksToReport } from './judged-checks.ts';
import { junitOfRuns } from './junit.ts';
import { markdown } from './markdown.ts';
import { sarifOfRuns } from './sarif.ts';

export function formattedTogether(
  format: RunFormat,
  runs: readonly RecordWithTimings[],
  context: FormatContext,
): string {
  const records = runs.map(({ record }) => record);
  const each = () =>
    runs.map(({ record, envelope, whyOutdated }) =>
      formatted(format, record, envelope, { ...context, whyOutdated }).trimEnd(),
    );
  switch (format) {
    case 'junit':
      return junitOfRuns(runs);
    case 'ctrf':
      return ctrfOfRuns(runs);
    case 'sarif':
      return sarifOfRuns(records, context.clauseText);
    case 'annotations':
      return annotations(...records);
    case 'html':
      return runsPage(runs, { ...context, assets: context.pageAssets() });
    case 'json':
      return `[\n${each().join(',\n')}\n]\n`;
    case 'text':
      return [...each(), context.paint.bold(summary(records))].join('\n\n');
    case 'markdown':
      return markdownOfRuns(runs);
    case 'implementation-status':
      return `${each().join('\n\n')}\n`;
  }
}

/** The runs with a violation come first. */
export function markdownOfRuns(runs: readonly RecordWithTimings[]): string {
  const rankOf = ({ record }: RecordWithTimings): number => (record.end?.conclusion === 'violated' ? 0 : 1);
  const sorted = runs.toSorted((a, b) => rankOf(a) - rankOf(b));
  const records = sorted.map(({ record }) => record);
  const sections = sorted.map(({ record, envelope }, at) => markdown(record, envelope, records.slice(0, at)).trimEnd());
  return `${[`## composite-finality ${summary(records)}`, ...sections].join('\n\n')}\n`;
}

function summary(records: readonly RunRecord[]): string {
  const held = records.filter((record) => conclusionOf(checksToReport(record)) === 'held').length;
  const counts = [
    `${held} of ${countWithNoun(records.length, 'run')} held`,
    warningCount(records.flatMap(remarksOfRun)) ?? [],
    shortRunCaveat(records) ?? [],
  ];
  return `${conclusionOf(records.flatMap(checksToReport))}: ${counts.flat().join('; ')}`;
}
