/**
 * `tsx scripts/checks/summary.ts STEPS.tsv HEADING` ends `.ci/run` and `.ci/full` with the slowest files, the failures and one table.
 * `--keep-seconds` also writes the seconds of every file into one file for each row. With `--known`, only tests with that tag count.
 * It exits with 1 if anything failed, was skipped or did not run. `step` in .ci/steps.sh writes the lines of STEPS.tsv.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { KNOWN_TAG } from './known.ts';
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

interface Step {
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
const SECONDS_FOLDER = '.finality/seconds';

const [stepsFile = '', heading = '', ...flags] = process.argv.slice(2);
const isKnownOnly = flags.includes('--known');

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
function stepIn(line: string): Step {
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

const passedIn = (steps: readonly Step[]): number => steps.reduce((sum, { passed }) => sum + passed, 0);

/** Steps may run side by side, so the time is that from the first one's start to the last one's end. */
function rowOf(name: string, steps: readonly Step[]): readonly (string | number)[] {
  const notPassed = steps.flatMap(({ failures, skipped }) => [...failures, ...skipped]).length;
  const seconds = Math.max(...steps.map(({ ended }) => ended)) - Math.min(...steps.map(({ began }) => began));
  return [name, passedIn(steps) + notPassed, notPassed, `${seconds} s`];
}

const steps = readFileSync(stepsFile, 'utf8').split('\n').filter(Boolean).map(stepIn);
const failures = steps.flatMap((step) => step.failures);
const skipped = steps.flatMap((step) => step.skipped);
const files = steps.flatMap((step) => step.files);

const secondsOf = ({ startTime, endTime }: ReportedFile): number => Math.round((endTime - startTime) / 1000);
const slowestFirst = (some: readonly ReportedFile[]): readonly ReportedFile[] =>
  some.toSorted((a, b) => secondsOf(b) - secondsOf(a));

function keepSeconds({ row, files: timed }: Step): void {
  const lines = slowestFirst(timed).map((file) => `${secondsOf(file)}\t${file.name}\n`);
  mkdirSync(SECONDS_FOLDER, { recursive: true });
  writeFileSync(`${SECONDS_FOLDER}/${row}${isKnownOnly ? '.known' : ''}.tsv`, lines.join(''));
}

const slowest = slowestFirst(files).slice(0, SLOWEST_SHOWN);
print('\n== the slowest files', ...tableLines(slowest.map((file) => [file.name, `${secondsOf(file)} s`])));
if (flags.includes('--keep-seconds')) {
  for (const step of steps.filter((each) => each.files.length > 0)) keepSeconds(step);
  print(`${SECONDS_FOLDER}/ has the seconds of every file.`);
}
if (failures.length > 0) print('\n== failures', ...failures);
if (skipped.length > 0) print('\n== skipped, which counts as a failure here', ...skipped);
if (files.length === 0) print('\nNo test file has run.');

const rows = [...new Set(steps.map(({ row }) => row))].map((name) =>
  rowOf(
    name,
    steps.filter(({ row }) => row === name),
  ),
);
print('', ...tableLines([[heading, 'tests', 'failures', 'time'], ...rows, rowOf('all', steps)]));
print(`${passedIn(steps)} passed, ${failures.length} failed, ${skipped.length} skipped`);
process.exitCode = files.length > 0 && failures.length + skipped.length === 0 ? 0 : 1;
