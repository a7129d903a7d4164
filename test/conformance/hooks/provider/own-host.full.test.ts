/** A service that accepts only its own address in `Host` passes on every route into the suite, however it turns another address away. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { hooksSchedules, runSchedule } from '../../../../runs/fast-check/index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn } from '../run.ts';
import { serviceWith } from './service-with-traits.ts';

describe.each(['status 401', 'refuses after 401', 'default page', 'hangs up', 'login at start'])('%s', (trait) => {
  test('a named case passes', KNOWN, async () => {
    const run = await (await serviceWith('virtual host', trait)).test('plain', 'overtaking');
    expect(run.exitCode, run.text).toBe(0);
  });

  test('given schedules pass, and reach the books', KNOWN, async () => {
    const { createHooks, options, holds } = await serviceWith('virtual host', trait);
    for (const schedule of await fc.sample(hooksSchedules(options), { seed: 1, numRuns: 2 }))
      await runSchedule('hooks', createHooks, schedule, options);
    expect([...holds.values()].map(({ state }) => state)).toContain('paid');
  });

  test('a search without named cases passes', KNOWN, async () => {
    const { createHooks, options } = await serviceWith('virtual host', trait);
    const run = await runConformance('hooks', createHooks, { ...options, searchOnly: true, runs: 3 });
    expect(run.exitCode, run.text).toBe(0);
  });
});

test('a bug behind a virtual host is still found', KNOWN, async () => {
  const run = await (await serviceWith('virtual host', 'login at start', 'new key')).test('post-meets-faults');
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/wrong-balance']);
});
