/**
 * `npm run bench -- imports [BUILT]`: the processor time that a new process needs to import the package, beside 57b791fc, of which BUILT
 * is a built checkout. The last row also registers the suite of hooks, which loads that role. Prints a line of JSON for each.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildOfCommit } from './support/builds.ts';

const ROUNDS = 5;
const ROWS = [
  { row: 'composite-finality', file: 'index.js', use: '' },
  { row: 'composite-finality/fast-check', file: 'runs/fast-check/index.js', use: '' },
  {
    row: 'the suite of hooks',
    file: 'index.js',
    use: "library.describeConformance('hooks', () => {}, { describe() {}, it() {} });",
  },
];

function millisecondsOf(file: string, use: string): number {
  const program = `const before = process.cpuUsage();
    const library = await import(${JSON.stringify(pathToFileURL(file))});
    ${use}
    const { user, system } = process.cpuUsage(before);
    process.stdout.write(String(Math.round((user + system) / 1000)));`;
  return Number(execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' }));
}

function medianOf(measure: () => number): number {
  const sorted = Array.from({ length: ROUNDS }, measure).sort((a, b) => a - b);
  return sorted[Math.floor(ROUNDS / 2)] ?? Number.NaN;
}

const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
try {
  const ofRelease = join(buildOfCommit('57b791fc', work, process.argv[2]).root, 'dist');
  const ofOurs = resolve('.built-bench');
  execFileSync(process.execPath, ['scripts/build.mjs', ofOurs]);
  for (const { row, file, use } of ROWS) {
    const release = medianOf(() => millisecondsOf(join(ofRelease, file), use));
    const ours = medianOf(() => millisecondsOf(join(ofOurs, file), use));
    process.stdout.write(`${JSON.stringify({ row, release, ours, ratio: Number((ours / release).toFixed(2)) })}\n`);
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
