/** `test effects` skips two days, in which the jobs of a program must not touch data outside the test. */
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { aJob, JOBS, type Job, outside, program } from '../../../../test/conformance/harness/fence/outside.ts';
import { warningsIn } from '../../../../test/conformance/hooks/run.ts';
import { seedOr } from '../../../../test/search.ts';
import { HERE, reported } from '../promises/files.ts';
import { failedIn, tester } from '../tested.ts';

const { tested, written } = tester();
const { planOf, state } = await outside();

/** The participant runs the jobs once, when its clock is 12 minutes ahead. */
function participant(jobs: readonly Job[], env = {}) {
  const preload = written(
    `import { prepareJobs } from ${JSON.stringify(program('jobs.mjs'))};
    setTimeout((await prepareJobs(${JSON.stringify(planOf(jobs))}, process.env.DATA)).run, 12 * 60_000);`,
    'jobs.mjs',
  );
  const warehouse = { run: `node --import ${preload} participant.mjs`, port: 'env:PORT' };
  return { ...reported('tcc'), cwd: HERE, env: { DATA: '{dir}', ...env }, services: { warehouse } };
}

const ROTATION: readonly Job[] = [['delete', 'a.log', 'sync']];
const FEW = { only: 'time-passes', jobs: 1 };

test('a rotation of logs passes and deletes nothing, unless the file has `longSkips`', async () => {
  const [file, before] = [participant(ROTATION), state()];
  const { exitCode, result, text } = await tested(file, FEW);
  expect([exitCode, warningsIn(result).filter((id) => /clock|fence/.test(id)), state()], text).toEqual([0, [], before]);
  await tested({ ...file, longSkips: true }, FEW);
  expect(state()).not.toEqual(before);
});

test('a refused call ends the use of the clock, and nothing outside changes', async () => {
  const file = participant(JOBS.map((job) => [job, 'b.json', 'sync']));
  const before = state();
  const { result, text } = await tested(file, { ...FEW, contain: false });
  expect([failedIn(result), state()], text).toEqual([[], before]);
  expect(warningsIn(result), text).toContain('clock-not-moved:service');
});

test('a program that remembers its jobs for a later run changes nothing outside', () => {
  const someJobs = fc.array(
    aJob.filter(([job]) => !job.endsWith('-held')),
    { minLength: 4, maxLength: 12 },
  );
  const property = fc.asyncProperty(
    someJobs,
    fc.constantFrom('temporary file', 'data folder', 'timer'),
    async (jobs, memory) => {
      const temporary = join(tmpdir(), `outbox-${crypto.randomUUID()}`);
      const file = participant([]);
      const [PLAN, before] = [JSON.stringify({ ...planOf(jobs), at: Date.now(), memory, temporary }), state()];
      const preload = written(
        `process.env.PLAN = ${JSON.stringify(PLAN)};
      await (await import(${JSON.stringify(program('later.mjs'))})).actLater(process.env.DATA);`,
        'later.mjs',
      );
      const warehouse = { run: `node --import ${preload} participant.mjs`, port: 'env:PORT' };
      const { result, text } = await tested(
        { ...file, services: { warehouse } },
        { ...FEW, only: 'time-passes,restart', contain: false },
      );
      expect([failedIn(result), state()], text).toEqual([[], before]);
    },
  );
  const signals: Job[] = [['signal', 'a.log', 'sync'], ...ROTATION];
  return fc.assert(property, {
    seed: seedOr(1),
    numRuns: 2,
    examples: [[signals, 'temporary file']],
    endOnFailure: true,
  });
});

test('a violation that follows an ignored change is a warning', async () => {
  const { result, text } = await tested(participant(ROTATION, { TIMER_MINUTES: '15' }), FEW);
  expect(failedIn(result), text).toEqual([]);
  expect(warningsIn(result), text).toContain('violated-behind-fence');
});

test('a violation that recurs in real time is a failure', async () => {
  const file = participant(ROTATION, { IN_MEMORY: '1' });
  const { result, text } = await tested(file, { only: 'restart', jobs: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-PROMISE.stock']);
});
