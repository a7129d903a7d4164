/**
 * A run as JUnit XML, as Jenkins and GitLab read it. A violation is a failure. A required check that could not be
 * judged is an error, never a pass. Optional checks that do not hold are reported as skipped. Jenkins shows the message
 * and GitLab the text, so both contain the reason. Failures come first, in the same order as in the terminal.
 *
 * The check of a clause only sums up the cases that test the clause. So that a bug is not counted twice, those checks
 * (`summaryClauseChecks`) become `<property>` elements, and only the others (`withoutSummaryClauses`) become `<testcase>` elements.
 */

import { isWarning } from '../../properties/results/remarks/index.ts';
import { escapeNonXml } from '../characters.ts';
import { type Check, SUITES } from '../check.ts';
import { NO_COLOURS } from '../colours.ts';
import {
  explain,
  inCauseOrder,
  isFailureWithCounterexample,
  summaryClauseChecks,
  withoutSummaryClauses,
} from '../explanation/index.ts';
import { warningText } from '../remarks.ts';
import { remarksOfRun } from '../run/about.ts';
import { type RecordWithTimings, type RunFact, type RunRecord, type RunTimings, runLabelOf } from '../run/record.ts';
import { isShortRun, SHORT_RUN_FACT } from '../run/short-run.ts';
import { explanationLines } from '../text/failure.ts';
import { checksToReport } from './judged-checks.ts';

type Status = 'passed' | 'failure' | 'error' | 'skipped';
interface Case {
  readonly status: Status;
  readonly xml: string;
}

export const junit = (record: RunRecord, envelope: RunTimings | null = null): string =>
  junitOfRuns([{ record, envelope }]);

/** Among several runs, suites and classes are named after their run. */
export function junitOfRuns(runs: readonly RecordWithTimings[]): string {
  const names = new Set<string>();
  const suites = runs.flatMap((run) => suitesOf(run, runs.length === 1 ? undefined : runLabelOf(run.record), names));
  const kinds = [...new Set(runs.map(({ record }) => record.header.kind))].join(', ');
  const root = `<testsuites name="composite-finality ${kinds}"${counted(suites.flatMap(({ cases }) => cases))}>`;
  return `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n${suites.map(({ xml }) => xml).join('')}</testsuites>\n`;
}

function suitesOf({ record, envelope }: RecordWithTimings, label: string | undefined, names: Set<string>) {
  const judged = checksToReport(record);
  const checks = inCauseOrder(withoutSummaryClauses(judged));
  const facts = properties([
    ...record.about,
    ...summaryClauseChecks(judged).map(({ name, verdict }) => ({ name: `clause ${name}`, value: verdict })),
  ]);
  /** Few readers show the properties, so the name of a suite says it too. */
  const selection = isShortRun(record) ? ` (${SHORT_RUN_FACT.value})` : '';
  const firstSuite = SUITES.find((suite) => checks.some((check) => check.suite === suite));
  return SUITES.flatMap((suite) => {
    const cases = checks
      .filter((check) => check.suite === suite)
      .map((check) => testcase({ ...check, subject: label ?? check.subject }, names, durationOf(check, envelope)));
    if (cases.length === 0) return [];
    const name = attribute(`${label === undefined ? suite : `${suite} of ${label}`}${selection}`);
    const open = `  <testsuite name="${name}"${counted(cases)} skipped="${numberOf(cases, 'skipped')}">`;
    const body = [facts, ...cases.map(({ xml }) => xml), suite === firstSuite ? warningsOutput(record) : ''];
    return [{ cases, xml: `${open}\n${body.join('')}  </testsuite>\n` }];
  });
}

/** JUnit has no status for a warning, so the warnings are the error output of a suite. */
function warningsOutput(record: RunRecord): string {
  const lines = remarksOfRun(record)
    .filter(isWarning)
    .map((each) => `Warning: ${warningText(each)}`);
  return lines.length === 0 ? '' : `    <system-err>${content(lines.join('\n'))}</system-err>\n`;
}

function statusOf({ required, verdict }: Check): Status {
  switch (verdict) {
    case 'held':
      return 'passed';
    case 'violated':
      return required ? 'failure' : 'skipped';
    case 'not exercised':
    case 'not judged':
      return required ? 'error' : 'skipped';
  }
}

/** Returns the duration in ms. Only cases are timed one by one, so it is undefined for any other check. */
export const durationOf = ({ suite, name }: Check, envelope: RunTimings | null): number | undefined =>
  suite === 'cases' ? envelope?.durations?.[name] : undefined;

function testcase(check: Check, names: Set<string>, ms: number | undefined): Case {
  const status = statusOf(check);
  // Jenkins splits class names at dots, and both readers drop a second case with the same name.
  const classname = escapeNonXml(`composite-finality.${check.suite}.${check.subject.replaceAll('.', '_')}`);
  const name = unique(escapeNonXml(check.name), classname, names);
  const open = `    <testcase classname="${attribute(classname)}" name="${attribute(name)}"${ms === undefined ? '' : ` time="${(ms / 1000).toFixed(3)}"`}`;
  if (status === 'passed') return { status, xml: `${open}/>\n` };
  const { verdict, required, why, shows } = check;
  const reason = required ? why : `${verdict}, but not required: ${why}`;
  const explanations = shows.map(explain);
  const details = explanations.map((each) => `\n\n${explanationLines(each, NO_COLOURS).join('\n')}`).join('');
  const message = isFailureWithCounterexample(check) ? `${explanations[0]?.harm}: ${reason}` : reason;
  const result = `<${status} message="${attribute(message)}" type="${verdict}">${content(`${reason}${details}`)}</${status}>`;
  return { status, xml: `${open}>\n      ${result}\n    </testcase>\n` };
}

/** Enough to repeat the run. Repeated in every suite, because Jenkins shows each suite separately. */
function properties(about: readonly RunFact[]): string {
  if (about.length === 0) return '';
  const lines = about.map(
    ({ name, value }) => `      <property name="${attribute(name)}" value="${attribute(String(value))}"/>\n`,
  );
  return `    <properties>\n${lines.join('')}    </properties>\n`;
}

const numberOf = (cases: readonly Case[], status: Status): number =>
  cases.filter((each) => each.status === status).length;

/** Jenkins' schema does not allow the number of skipped cases on the root element. */
const counted = (cases: readonly Case[]): string =>
  ` tests="${cases.length}" failures="${numberOf(cases, 'failure')}" errors="${numberOf(cases, 'error')}"`;

function unique(name: string, classname: string, names: Set<string>): string {
  let candidate = name;
  for (let count = 2; names.has(`${classname}\n${candidate}`); count++) candidate = `${name} (${count})`;
  names.add(`${classname}\n${candidate}`);
  return candidate;
}

function content(text: string): string {
  const safe = escapeNonXml(text).replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  return safe.replaceAll('\r', '&#13;');
}

/** XML readers turn line breaks and tabs in attributes into spaces unless they are written as references. */
function attribute(text: string): string {
  return content(text).replaceAll('"', '&quot;').replaceAll('\n', '&#10;').replaceAll('\t', '&#9;');
}
