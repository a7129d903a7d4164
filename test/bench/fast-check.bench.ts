/**
 * How many faulty sinks and hooks fast-check catches in 200 schedules, beside the harness's own search, and whether it blames a right one.
 * Usage: npx tsx test/bench/fast-check.bench.ts sink|hooks [STEP], which takes every STEP-th program.
 */
import fc from 'fast-check';
import { SINK_MUTANTS } from '../../conformance/sink/builtin.ts';
import type { CreateHooks } from '../../kit/hooks/instance.ts';
import { hooksSchedules, runSchedule, sinkSchedules } from '../../runs/fast-check/index.ts';
import { runConformance } from '../../runs/library/conformance.ts';
import { MUTANTS, VARIANTS } from '../conformance/sink/hooks/mutants.ts';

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
    ? fc.check(
        fc.asyncProperty(sinkSchedules(), async (each) => void (await runSchedule('sink', target, each))),
        parameters,
      )
    : fc.check(
        fc.asyncProperty(hooksSchedules(), async (each) => void (await runSchedule('hooks', target, each))),
        parameters,
      );
}

const counts = { faulty: 0, caught: 0, caughtOnlyBySearch: 0, right: 0, blamed: 0 };
const programs = (role === 'sink' ? sinks : hooks).filter((_, index) => index % Number(step) === 0);
for (const { name, isRight, target } of programs) {
  /** Schedules need the virtual clock. */
  if (name === 'reference+keepsItsOwnTime') continue;
  const { failed, numRuns, errorInstance } = await checked(target);
  counts[isRight ? 'right' : 'faulty']++;
  if (failed) {
    counts[isRight ? 'blamed' : 'caught']++;
    print(`${name}: ${isRight ? 'BLAMED' : 'caught'} in run ${numRuns}: ${String(errorInstance).split('\n')[0]}`);
  } else if (!isRight) {
    const { exitCode } = await runConformance(role, target, { searchOnly: true, runs: RUNS, failFast: true });
    if (exitCode === 1) counts.caughtOnlyBySearch++;
    print(`${name}: ${exitCode === 1 ? 'caught ONLY BY THE SEARCH' : 'missed by both'}`);
  }
}
print(JSON.stringify(counts));
