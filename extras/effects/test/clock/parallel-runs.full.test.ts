/** How many runs go on at the same time. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readSpec } from '../../../../conformance/harness/effects-file/reader/read.ts';
import { ScheduleRunner } from '../../../../extras/effects/search/runner.ts';
import { script, tester } from '../tested.ts';

const { folder } = tester();
const JOBS = availableParallelism() + 2;

/** Each job has a provider of its own, so the addresses that the program gets tell how many jobs there were. */
async function jobsUsed(whyRealTime: string | undefined): Promise<number> {
  const here = mkdtempSync(join(folder, 'runs-'));
  const read = readSpec(script(`echo $BANK_URL >> ${here}/addresses`));
  if (!read.ok) throw new Error(JSON.stringify(read));
  const player = new ScheduleRunner({ spec: read.value, here, isContained: false, jobs: JOBS, whyRealTime });
  try {
    const root = await player.play([], undefined);
    await Promise.all(Array.from({ length: JOBS }, () => player.play([], root)));
  } finally {
    await player.close();
  }
  return new Set(readFileSync(join(here, 'addresses'), 'utf8').trim().split('\n')).size;
}

test('under the clock there is one job for each processor, although more are allowed', async () => {
  expect(await jobsUsed(undefined)).toBe(availableParallelism());
});

test('in real time all jobs are used', async () => {
  expect(await jobsUsed('the test asks for it')).toBe(JOBS);
});
