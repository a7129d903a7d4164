/**
 * `tsx scripts/checks/summary.ts STEPS.tsv HEADING [LANE…]` ends `.ci/run` and `.ci/full` with the slowest files, the failures and one table.
 * Each file of a named lane must have passed on this tree, in this run or an earlier one.
 * It exits with 1 if anything failed, was skipped or did not run. `step` in .ci/steps.sh writes the lines of STEPS.tsv.
 *
 * A *lane* is a group of test files in `.ci/lanes.json`. A *tree* is one state of the repository's files. A *step* is one command of the CI script, and
 * its line has these columns: the row of the table, a title, the seconds at its start and its end, the exit code, and the path of vitest's JSON report,
 * if any.
 */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { currentScope, readFinished, resultsIn } from './finished-files.ts';
import { filesToCheck, KNOWN_TAG } from './known.ts';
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

interface CiStep {
  /** The row of the table that counts it. */
  readonly row: string;
  /** In seconds since the script began. */
  readonly began: number;
  readonly ended: number;
  readonly files: readonly ReportedFile[];
  readonly passed: number;
  readonly failures: readonly string[];
  readonly skipped: readonly string[];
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

/** A step that runs no vitest counts as one test. */
function stepIn(line: string): CiStep {
  const [row = '', title = '', began, ended, exitCode, report = ''] = line.split('\t');
  const times = { row, began: Number(began), ended: Number(ended) };
  const ownFailure = exitCode === '0' ? [] : [`${title}: exit code ${exitCode}`];
  if (report === '') return { ...times, files: [], passed: 1 - ownFailure.length, failures: ownFailure, skipped: [] };

  const files = filesReportedIn(report).map((file) => ({ ...file, name: relative('.', file.name) }));
  const tests = files.flatMap(({ name, assertionResults }) =>
    assertionResults.filter(isAskedFor).map(({ fullName, status }) => ({ name: `${name}: ${fullName}`, status })),
  );
  const namesWhere = (isWanted: (status: string) => boolean): readonly string[] =>
    tests.filter(({ status }) => isWanted(status)).map(({ name }) => name);
  const brokenFiles = files
    .filter(
      ({ status, assertionResults }) =>
        status === 'failed' && assertionResults.every((each) => each.status !== 'failed'),
    )
    .map(({ name }) => `${name}: it failed outside its tests`);
  const failures = [
    ...namesWhere((status) => status === 'failed'),
    ...brokenFiles,
    ...(tests.length === 0 ? [`${title}: no test ran`] : []),
  ];
  return {
    ...times,
    files,
    passed: namesWhere((status) => status === 'passed').length,
    failures: failures.length > 0 ? failures : ownFailure,
    skipped: namesWhere((status) => status !== 'passed' && status !== 'failed'),
  };
}

const passedIn = (steps: readonly CiStep[]): number => steps.reduce((sum, { passed }) => sum + passed, 0);

/** Steps may run side by side, so a second counts once however many steps have run in it. */
function secondsTakenBy(steps: readonly CiStep[]): number {
  const secondsOfStep = ({ began, ended }: CiStep): number[] =>
    Array.from({ length: ended - began }, (_, n) => began + n);
  return new Set(steps.flatMap(secondsOfStep)).size;
}

function rowOf(name: string, steps: readonly CiStep[]): readonly (string | number)[] {
  const notPassed = steps.flatMap(({ failures, skipped }) => [...failures, ...skipped]).length;
  return [name, passedIn(steps) + notPassed, notPassed, `${secondsTakenBy(steps)} s`];
}

/** Accounts for the files of a lane that this run has no report of. Each has passed on this tree before, or is a failure. */
function stepOfUnreportedFiles(lane: string, reported: ReadonlySet<string>): CiStep {
  const results = resultsIn(currentScope(), readFinished());
  const unreported = filesToCheck(lane, isKnownOnly).filter((file) => !reported.has(file));
  const passedBefore = unreported.flatMap((file) => results.get(file) ?? []).filter(({ hasPassed }) => hasPassed);
  const notPassed = unreported.filter((file) => !results.get(file)?.hasPassed);
  return {
    row: lane,
    began: 0,
    ended: 0,
    files: [],
    passed: passedBefore.reduce((sum, { tests }) => sum + tests, 0),
    failures: notPassed.map((file) => `${file}: it has not passed on this tree`),
    skipped: [],
  };
}

const stepsOfThisRun = readFileSync(stepsFile, 'utf8').split('\n').filter(Boolean).map(stepIn);
const files = stepsOfThisRun.flatMap((step) => step.files);
const reported = new Set(files.map(({ name }) => name));
const earlierSteps = lanes.map((lane) => stepOfUnreportedFiles(lane, reported));
const steps = [...stepsOfThisRun, ...earlierSteps];
const failures = steps.flatMap((step) => step.failures);
const skipped = steps.flatMap((step) => step.skipped);
const hasTestFiles = files.length > 0 || passedIn(earlierSteps) > 0;

const secondsOf = ({ startTime, endTime }: ReportedFile): number => Math.round((endTime - startTime) / 1000);
const slowest = files.toSorted((a, b) => secondsOf(b) - secondsOf(a)).slice(0, SLOWEST_SHOWN);
print('\n== the slowest files', ...tableLines(slowest.map((file) => [file.name, `${secondsOf(file)} s`])));
if (failures.length > 0) print('\n== failures', ...failures);
if (skipped.length > 0) print('\n== skipped, which counts as a failure here', ...skipped);
if (!hasTestFiles) print('\nNo test file has run.');
if (passedIn(earlierSteps) > 0)
  print(
    `\n${passedIn(earlierSteps)} tests have passed on this tree before. The table counts them, but not their time.`,
  );

const rows = [...new Set(steps.map(({ row }) => row))].map((name) =>
  rowOf(
    name,
    steps.filter(({ row }) => row === name),
  ),
);
print('', ...tableLines([[heading, 'tests', 'failures', 'time'], ...rows, rowOf('all', steps)]));
print(`${passedIn(steps)} passed, ${failures.length} failed, ${skipped.length} skipped`);
process.exitCode = hasTestFiles && failures.length + skipped.length === 0 ? 0 : 1;
