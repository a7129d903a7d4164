/**
 * `npm run bench -- imports [BUILT]`: the processor time that a new process needs to import the package, or to start the command,
 * beside 1078917f, of which BUILT is a built checkout. The two sides take turns. Prints a line of JSON for each row.
 */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildOfCommit } from './support/builds.ts';

const PAIRS = 11;
const ROWS = [
  { row: 'composite-finality', file: 'index.js', use: '' },
  { row: 'composite-finality/fast-check', file: 'runs/fast-check/index.js', use: '' },
  {
    row: 'the suite of hooks',
    file: 'index.js',
    use: "library.describeConformance('hooks', () => {}, { describe() {}, it() {} });",
  },
  { row: 'finality --help', file: 'bin/finality.js', use: '', words: ['--help'] },
  { row: 'finality sim --help', file: 'bin/finality.js', use: '', words: ['sim', '--help'] },
];
type Row = (typeof ROWS)[number];

/** The time is written to stderr at the exit, since the command prints its help and ends the process. */
function millisecondsOf(build: string, { file, use, words = [] }: Row): number {
  const path = join(build, file);
  const program = `const before = process.cpuUsage();
    process.argv = ${JSON.stringify([process.execPath, path, ...words])};
    process.execArgv = [];
    process.on('exit', () => {
      const { user, system } = process.cpuUsage(before);
      process.stderr.write(String(Math.round((user + system) / 1000)));
    });
    const library = await import(${JSON.stringify(pathToFileURL(path))});
    ${use}`;
  const { status, stderr } = spawnSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  if (status !== 0 || !/^\d+$/.test(stderr)) throw new Error(`${path} ended with ${status}: ${stderr}`);
  return Number(stderr);
}

const medianOf = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
try {
  const ofRelease = join(buildOfCommit('1078917f', work, process.argv[2]).root, 'dist');
  const ofOurs = resolve('.built-bench');
  execFileSync(process.execPath, ['scripts/build.mjs', ofOurs]);
  for (const row of ROWS) {
    const pair = () => ({ release: millisecondsOf(ofRelease, row), ours: millisecondsOf(ofOurs, row) });
    const pairs = Array.from({ length: PAIRS }, pair);
    const release = medianOf(pairs.map((each) => each.release));
    const ours = medianOf(pairs.map((each) => each.ours));
    const ratio = Number((ours / release).toFixed(2));
    process.stdout.write(`${JSON.stringify({ row: row.row, release, ours, ratio })}\n`);
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
