/**
 * How many faulty sinks and hooks fast-check catches in 200 schedules, beside the harness's own search, and whether it blames a right one.
 * Usage: npm run bench -- fast-check sink|hooks [STEP], which takes every STEP-th program.
 */
import * as fc from 'fast-check';
import { runSuite } from '../conformance/harness/runner/suite.ts';
import type { CreateHooks } from '../conformance/kit/hooks/instance.ts';
import { SINK_MUTANTS } from '../conformance/sink/builtin.ts';
import { hooksSchedules, runSchedule, sinkSchedules } from '../package/fast-check.ts';
import { checkWithoutThrowing } from '../runs/fast-check/details.ts';
import { ConformanceRun } from '../runs/library/conformance.ts';
import { MUTANTS, VARIANTS } from '../test/conformance/hooks/mutants.ts';

const RUNS = 200;
const print = (line: string) => process.stdout.write(`${line}\n`);
const [role, step = '1'] = process.argv.slice(2);
if (role !== 'sink' && role !== 'hooks') throw new Error('name the role: sink or hooks');

const sinks = SINK_MUTANTS.filter(({ name }) => name.startsWith('reference+')).map(({ name, isRight }) => ({
  name,
  isRight,
  target: `builtin:${name}`,
}));
const hooks = [
  ...Object.entries(MUTANTS).map(([name, [, , , design]]) => ({ name, isRight: false, target: design as CreateHooks })),
  ...Object.entries(VARIANTS).map(([name, design]) => ({ name, isRight: true, target: design as CreateHooks })),
];

async function checked(target: string | CreateHooks) {
  const parameters = { seed: 1, numRuns: RUNS, endOnFailure: true };
  return typeof target === 'string'
    ? await checkWithoutThrowing(
        fc.property(sinkSchedules(), (each) => runSchedule('sink', target, each)),
        parameters,
      )
    : await checkWithoutThrowing(
        fc.property(hooksSchedules(), (each) => runSchedule('hooks', target, each)),
        parameters,
      );
}

/** It ends at the first failure, without shrinking it. */
async function isFoundBySearch(target: string | CreateHooks): Promise<boolean> {
  const found = new AbortController();
  const options = { searchOnly: true, runs: RUNS, failFast: true, signal: found.signal };
  const run = new ConformanceRun(typeof target === 'string' ? 'sink' : 'hooks', target, options);
  const searching = (_played: number, _of: unknown, failures: number) => failures > 0 && found.abort();
  await run.judge((asked) => runSuite(run.role, { ...asked, onSearchProgress: searching }));
  return found.signal.aborted;
}

async function resultFor(target: string | CreateHooks, isRight: boolean): Promise<string> {
  const { failed, errorInstance } = await checked(target);
  if (String(errorInstance).startsWith('Error: not judged')) return 'not judged';
  if (isRight) return failed ? 'right and blamed' : 'right and passed';
  if (await isFoundBySearch(target)) return failed ? 'caught by both' : 'caught only by the search';
  return failed ? 'caught only by fast-check' : 'missed by both';
}

const counts: Record<string, number> = {};
const programs = (role === 'sink' ? sinks : hooks).filter((_, index) => index % Number(step) === 0);
for (const { name, isRight, target } of programs) {
  const result = await resultFor(target, isRight);
  counts[result] = (counts[result] ?? 0) + 1;
  print(`${name}: ${result}`);
}
print(JSON.stringify(counts));
