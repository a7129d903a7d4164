/** One report of several runs, such as all runs of a job. It is red if one of them is. */

import { counted } from '../characters.ts';
import { conclusionOf } from '../checks.ts';
import { PLAIN } from '../paint.ts';
import { warningCount } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import { type RunRecord, subjectOf, type TimedRun } from '../run/record.ts';
import { isShortRun, shortRunCaveat } from '../run/short-run.ts';
import { annotations } from './annotations.ts';
import { ctrfOfRuns } from './ctrf.ts';
import { formatted, type Means, type RunFormat } from './index.ts';
import { judgedChecks } from './judged-checks.ts';
import { junitOfRuns } from './junit.ts';
import { markdown } from './markdown.ts';
import { sarifOfRuns } from './sarif.ts';

export function formattedTogether(format: RunFormat, runs: readonly TimedRun[], means: Means): string {
  const records = runs.map(({ record }) => record);
  const each = () => runs.map(({ record, envelope }) => formatted(format, record, envelope, means).trimEnd());
  switch (format) {
    case 'junit':
      return junitOfRuns(runs);
    case 'ctrf':
      return ctrfOfRuns(runs);
    case 'sarif':
      return sarifOfRuns(records, means.clauseText);
    case 'annotations':
      return annotations(...records);
    case 'html':
      return formatted(format, pooled(records), null, { ...means, paint: PLAIN });
    case 'json':
      return `[\n${each().join(',\n')}\n]\n`;
    case 'text':
      return [...each(), means.paint.bold(summary(records))].join('\n\n');
    case 'markdown':
      return markdownOfRuns(runs);
    case 'implementation-status':
      return `${each().join('\n\n')}\n`;
  }
}

/** The runs with a violation come first. */
export function markdownOfRuns(runs: readonly TimedRun[]): string {
  const rankOf = ({ record }: TimedRun): number => (record.end?.conclusion === 'violated' ? 0 : 1);
  const sorted = runs.toSorted((a, b) => rankOf(a) - rankOf(b));
  const records = sorted.map(({ record }) => record);
  const sections = sorted.map(({ record, envelope }, at) => markdown(record, envelope, records.slice(0, at)).trimEnd());
  return `${[`## composite-finality ${summary(records)}`, ...sections].join('\n\n')}\n`;
}

function summary(records: readonly RunRecord[]): string {
  const held = records.filter((record) => conclusionOf(judgedChecks(record)) === 'held').length;
  const counts = [
    `${held} of ${counted(records.length, 'run')} held`,
    warningCount(records.flatMap(remarksOfRun)) ?? [],
    shortRunCaveat(records) ?? [],
  ];
  return `${conclusionOf(records.flatMap(judgedChecks))}: ${counts.flat().join('; ')}`;
}

/** The runs as one, for a page. Each fact says which run it is of. */
function pooled(records: readonly RunRecord[]): RunRecord {
  const [first] = records;
  if (first === undefined) throw new RangeError('a report needs a run');
  if (records.length === 1) return first;
  const checks = records.flatMap(judgedChecks);
  const about = records.flatMap((record) =>
    record.about.map(({ name, value }) => ({ name: `${subjectOf(record)}: ${name}`, value })),
  );
  const remarks = records.flatMap((record) =>
    remarksOfRun(record).map((each) => ({ ...each, text: `${subjectOf(record)}: ${each.text}` })),
  );
  /** The plan in the header decides whether the page calls all of its runs short. */
  const { header: sample } = records.find((record) => !isShortRun(record)) ?? first;
  const caveat = records.every(isShortRun) ? undefined : shortRunCaveat(records);
  const header = { ...sample, artifact: [counted(records.length, 'run'), caveat ?? []].flat().join('; ') };
  return { header, units: [], about, checks, end: { conclusion: conclusionOf(checks), exitCode: 0, remarks } };
}
