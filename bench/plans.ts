/**
 * `npm run bench -- plans [BUILT]`: runs in a second of processor time, beside 57b791fc, of which BUILT is a built checkout. One row is
 * `fc.assert` of Theorem 1 with fault plans, after a warm-up. The others are the whole command `sim`. Prints a line of JSON for each.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { buildOfCommit } from './support/builds.ts';
import { measured } from './support/command-figures.ts';

const PLANS = 20_000;
const SIMULATED = { 'examples/invoice-strict.composite.json': 300_000, 'examples/a2a/purchase.task.json': 30_000 };

function theoremRuns(build: string, runs: number): { readonly seconds: number; readonly bytes: number } {
  const args = ['--expose-gc', 'bench/support/theorem-runs.mjs', build, String(runs)];
  return JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8' }));
}

const ratioOf = (one: number, other: number): number => Number((one / other).toFixed(2));
const print = (figures: object): boolean => process.stdout.write(`${JSON.stringify(figures)}\n`);

function printSpeed(row: string, runs: number, seconds: { readonly release: number; readonly ours: number }): void {
  const { release, ours } = seconds;
  print({ row, release: Math.round(runs / release), ours: Math.round(runs / ours), ratio: ratioOf(release, ours) });
}

const work = mkdtempSync(join(tmpdir(), 'finality-bench-'));
try {
  const release = join(buildOfCommit('57b791fc', work, process.argv[2]).root, 'dist');
  const ours = resolve('.built-bench');
  execFileSync(process.execPath, ['scripts/build.mjs', ours]);

  const plans = theoremRuns(ours, PLANS);
  printSpeed('fc.assert', PLANS, { release: theoremRuns(release, PLANS).seconds, ours: plans.seconds });
  print({ row: 'memory at ten times the plans', ratio: ratioOf(theoremRuns(ours, 10 * PLANS).bytes, plans.bytes) });

  for (const [document, runs] of Object.entries(SIMULATED)) {
    const line = `sim ${resolve(document)} --runs ${runs} --seed 1 --workers 1`;
    const secondsOf = (build: string): number => measured(line, join(build, 'bin/finality.js')).seconds;
    printSpeed(`sim ${document}`, runs, { release: secondsOf(release), ours: secondsOf(ours) });
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}
