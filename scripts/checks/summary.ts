/**
 * `tsx scripts/checks/summary.ts STEPS.tsv HEADING [LANE…]` ends `.ci/run` and `.ci/full` with the slowest files, the failures and one table.
 * Each file of a named lane must have passed on this tree, in this run or an earlier one. Each lane's verdict is recorded for `print-lanes.ts`.
 * It exits with 1 if anything failed, was skipped or did not run. `step` in .ci/steps.sh writes the lines of STEPS.tsv.
 *
 * A *lane* is a group of test files in `.ci/lanes.json`. A *tree* is one state of the repository's files. A *step* is one command of the CI script, and
 * its line has these columns: the row of the table, a title, the seconds at its start and its end, the exit code, and the path of vitest's JSON report,
 * if any.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { appendFinished, currentScope, finishedIn, lastResults } from './finished-files.ts';
import { filesToCheck, KNOWN_TAG } from './known.ts';
import { laneOf } from './lanes.ts';
import { shareOfRun } from './seconds.ts';
import { print, tableLines } from './table.ts';

interface ReportedTest {
  readonly fullName: string;
  readonly status: string;
  readonly tags?: readonly string[];
}

/** A test file in vitest's JSON report. */
interface ReportedFile {
  readonly name: string;
  readonly status: string;
  readonly startTime: number;
  readonly endTime: number;
  readonly assertionResults: readonly ReportedTest[];
}

/** What a step, or a test file, has come to. */
interface Tally {
  /** The row of the table that counts it. */
  readonly row: string;
  readonly passed: number;
  readonly failures: readonly string[];
  readonly skipped: readonly string[];
}

interface CiStep {
  readonly row: string;
  /** In seconds since the script began. */
  readonly began: number;
  readonly ended: number;
  readonly files: readonly ReportedFile[];
  readonly tallies: readonly Tally[];
}

const SLOWEST_SHOWN = 15;

const [stepsFile = '', heading = '', ...lanes] = process.argv.slice(2);
const isKnownOnly = Boolean(process.env.KNOWN_ONLY);

/** Vitest reports a test that its filter has left out as skipped. */
const isAskedFor = ({ tags = [] }: ReportedTest): boolean => !isKnownOnly || tags.includes(KNOWN_TAG);

function filesReportedIn(path: string): readonly ReportedFile[] {
  try {
    return JSON.parse(readFileSync(path, 'utf8')).testResults;
  } catch {
    return [];
  }
}

/** The lanes share one run of vitest, so with lanes a file counts in the row of its own lane, and not in that of its step. */
function tallyOfFile({ name, status, assertionResults }: ReportedFile, rowOfStep: string): Tally {
  const namesWhere = (isWanted: (status: string) => boolean): readonly string[] =>
    assertionResults
      .filter((test) => isAskedFor(test) && isWanted(test.status))
      .map(({ fullName }) => `${name}: ${fullName}`);
  const failedTests = namesWhere((status) => status === 'failed');
  const isBroken = status === 'failed' && failedTests.length === 0;
  return {
    row: lanes.find((lane) => lane === laneOf(name)) ?? rowOfStep,
    passed: namesWhere((status) => status === 'passed').length,
    failures: isBroken ? [`${name}: it failed outside its tests`] : failedTests,
    skipped: namesWhere((status) => status !== 'passed' && status !== 'failed'),
  };
}

const passedIn = (tallies: readonly Tally[]): number => tallies.reduce((sum, { passed }) => sum + passed, 0);

const notPassedIn = (tallies: readonly Tally[]): number =>
  tallies.flatMap(({ failures, skipped }) => [...failures, ...skipped]).length;

const hasNoTests = (tallies: readonly Tally[]): boolean => passedIn(tallies) + notPassedIn(tallies) === 0;

const failureIn = (row: string, failure: string): Tally => ({ row, passed: 0, failures: [failure], skipped: [] });

/** A step that runs no vitest counts as one test. */
function stepIn(line: string): CiStep {
  const [row = '', title = '', began, ended, exitCode, report = ''] = line.split('\t');
  const files = filesReportedIn(report).map((file) => ({ ...file, name: relative('.', file.name) }));
  const tallies = files.map((file) => tallyOfFile(file, row));
  const hasFailedTests = tallies.some(({ failures }) => failures.length > 0);

  if (report !== '' && hasNoTests(tallies)) tallies.push(failureIn(row, `${title}: no test ran`));
  else if (exitCode !== '0' && !hasFailedTests) tallies.push(failureIn(row, `${title}: exit code ${exitCode}`));
  else if (report === '') tallies.push({ row, passed: 1, failures: [], skipped: [] });
  return { row, began: Number(began), ended: Number(ended), files, tallies };
}

/** Steps may run side by side, so a second counts once however many steps have run in it. */
function secondsTakenBy(steps: readonly CiStep[]): number {
  const secondsOfStep = ({ began, ended }: CiStep): number[] =>
    Array.from({ length: ended - began }, (_, n) => began + n);
  return new Set(steps.flatMap(secondsOfStep)).size;
}

/** Accounts for the files of a lane that this run has no report of. Each has passed on this tree before, or is a failure. */
function talliesOfUnreportedFiles(lane: string, reported: ReadonlySet<string>): readonly Tally[] {
  const results = lastResults(finishedIn(currentScope()));
  const unreported = filesToCheck(lane, isKnownOnly).filter((file) => !reported.has(file));
  return unreported.map((file) => {
    const result = results.get(file);
    if (result?.hasPassed !== true) return failureIn(lane, `${file}: it has not passed on this tree`);
    return { row: lane, passed: result.tests, failures: [], skipped: [] };
  });
}

const steps = readFileSync(stepsFile, 'utf8').split('\n').filter(Boolean).map(stepIn);
const files = steps.flatMap((step) => step.files);
const reported = new Set(files.map(({ name }) => name));
const unreported = lanes.flatMap((lane) => talliesOfUnreportedFiles(lane, reported));
const counted = [...steps.flatMap((step) => step.tallies), ...unreported];
const emptyLanes = lanes.filter((lane) => hasNoTests(counted.filter(({ row }) => row === lane)));
const tallies = [...counted, ...emptyLanes.map((lane) => failureIn(lane, `the lane ${lane}: no test ran`))];
const failures = tallies.flatMap((tally) => tally.failures);
const skipped = tallies.flatMap((tally) => tally.skipped);
const hasTestFiles = files.length > 0 || passedIn(unreported) > 0;

const secondsOf = ({ startTime, endTime }: ReportedFile): number => Math.round((endTime - startTime) / 1000);

/** A lane's files run among those of other lanes, so their time is their share of the run. */
function secondsOfRow(row: string): number {
  const filesOfLane = files.filter(({ name }) => lanes.includes(row) && laneOf(name) === row);
  const share = shareOfRun(filesOfLane.map((file) => [file.name, secondsOf(file)]));
  return Math.round(share) + secondsTakenBy(steps.filter((step) => step.row === row));
}

function cellsOf(name: string, ofRow: readonly Tally[], seconds: number): readonly (string | number)[] {
  return [name, passedIn(ofRow) + notPassedIn(ofRow), notPassedIn(ofRow), `${seconds} s`];
}

const slowest = files.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, SLOWEST_SHOWN);
print('\n== the slowest files', ...tableLines(slowest.map((file) => [file.name, `${secondsOf(file)} s`])));
if (failures.length > 0) print('\n== failures', ...failures);
if (skipped.length > 0) print('\n== skipped, which counts as a failure here', ...skipped);
if (!hasTestFiles) print('\nNo test file has run.');
if (passedIn(unreported) > 0)
  print(`\n${passedIn(unreported)} tests have passed on this tree before. The table counts them, but not their time.`);

const rowNames = new Set([...lanes, ...tallies.map(({ row }) => row)]);
const talliesByRow = Map.groupBy(tallies, ({ row }) => row);
const rows = [...rowNames].map((name) => cellsOf(name, talliesByRow.get(name) ?? [], secondsOfRow(name)));
const total = cellsOf('all', tallies, secondsTakenBy(steps));
print('', ...tableLines([[heading, 'tests', 'failures', 'time'], ...rows, total]));
print(`${passedIn(tallies)} passed, ${failures.length} failed, ${skipped.length} skipped`);
for (const lane of lanes) {
  /** A failure of vitest itself has a row of its own, and counts against every lane. */
  const hasPassed = notPassedIn(tallies.filter(({ row }) => row === lane || !lanes.includes(row))) === 0;
  appendFinished({ ...currentScope(), file: lane, hasPassed, tests: 0, seconds: 0 });
}
process.exitCode = hasTestFiles && failures.length + skipped.length === 0 ? 0 : 1;
