/** The job programs from public bug reports: each fails as in its first run, and its twin holds under the same faults. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it, vi } from 'vitest';
import { type EffectsOptions, type EffectsTested, testEffects } from '../../../runs/library/effects.ts';
import { failedIn, flat, tester } from './tested.ts';
import { firstRunOf } from './twins.ts';

const JOBS = fileURLToPath(new URL('../../corpus/effects/jobs', import.meta.url));

/** The first file of this program counts three batches as one effect, so it cannot judge the twin. */
const WRONG_FILE = 'campaign-done';

/** This twin has a defect of its own: it books an order as paid although the stock was refused. */
const FAULTY_TWIN = 'stock-first';

const firstRun = firstRunOf('jobs');
const { written } = tester();

function searched(name: string, isRepaired: boolean, options: EffectsOptions): Promise<EffectsTested> {
  vi.stubEnv('REPAIRED', isRepaired ? '1' : '0');
  return testEffects(join(JOBS, `${name}.effects.yaml`), { depth: 1, yesSandbox: true, ...options });
}

async function expectFirstFailure(name: string, options: EffectsOptions): Promise<EffectsTested> {
  const tested = await searched(name, false, options);
  expect(failedIn(tested.result), tested.text).toEqual(
    expect.arrayContaining(firstRun[name]?.defective.failedRules ?? [`a first run of ${name}`]),
  );
  return tested;
}

const withRightTwins = Object.keys(firstRun).filter((name) => name !== WRONG_FILE && name !== FAULTY_TWIN);

it.each(withRightTwins)(
  '%s fails, and its twin holds under the same faults',
  async (name) => {
    const { schedules } = await expectFirstFailure(name, { failFast: true });
    const twin = await searched(name, true, { schedule: written(schedules[0]?.schedule ?? {}, `${name}.json`) });
    expect(failedIn(twin.result), twin.text).toEqual([]);
    /** A repair may do without the call at which the fault was. */
    expect(twin.exitCode === 0 || /never made the call/.test(flat(twin.text)), twin.text).toBe(true);
  },
  600_000,
);

it(`the first file of ${WRONG_FILE} is told what to change, and blames nobody`, async () => {
  const twin = await searched(WRONG_FILE, true, {});
  expect([twin.exitCode, flat(twin.text)]).toEqual([2, expect.stringContaining('push was made 3 times for one order')]);
}, 600_000);

it(`${FAULTY_TWIN} fails when the provider refuses, and so does its twin`, async () => {
  await expectFirstFailure(FAULTY_TWIN, { only: ['refused'] });
  const twin = await searched(FAULTY_TWIN, true, { only: ['refused'] });
  expect(failedIn(twin.result), twin.text).toContain('EFFECT-BOOKS.stock');
}, 600_000);
