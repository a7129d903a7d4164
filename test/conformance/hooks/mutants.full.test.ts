/**
 * The whole default run on the mutants of hooks: on the first in `.ci/full`, and on all in `.ci/search`. `mutants.slow.test.ts`
 * replays every mutant. The right designs share the cases among them.
 */
import { expect, test } from 'vitest';
import { searchRows, sizeOf } from '../../search.ts';
import { seedFor } from '../seed-for.ts';
import { MUTANTS, VARIANTS } from './mutants.ts';
import { blamedIn, testDesign } from './run.ts';
import { CASE_IDS, shareOf } from './shares.ts';

const ROWS = Object.entries(MUTANTS);

test.concurrent.each([...ROWS.slice(0, 1), ...searchRows(ROWS.slice(1))])(
  '%s is caught, and no other hook is blamed',
  async (_, [hook, code, killedBy, design]) => {
    const { result, exitCode, text } = await testDesign(design, { maxFailures: 1 });
    const killer = result.cases.find(({ id }) => id === `hooks-${killedBy}`);
    expect(
      killer?.reasons?.map((each) => each.code),
      text,
    ).toEqual([`hooks/${code}`]);
    expect([...new Set(blamedIn(result).map((each) => each.split(' ')[0]))], text).toEqual([hook]);
    expect(exitCode).toBe(1);
  },
);

/** The cases that a design was written for, which it meets whatever its share is. */
const WRITTEN_FOR: Readonly<Record<string, readonly string[]>> = {
  wallet: ['hooks-balance'],
  refunds: ['hooks-reverse'],
  reversesElsewhere: ['hooks-reverse'],
  opensItsBreaker: CASE_IDS.filter((id) => id.endsWith('post-meets-outage')),
  turnsOverlapsAway: ['hooks-at-once'],
};

test.concurrent.each(Object.entries(VARIANTS))('%s is right', async (name, design) => {
  const cases = shareOf(Object.keys(VARIANTS).indexOf(name), 4, WRITTEN_FOR[name]);
  const runs = sizeOf({ sample: 10, whole: 100 });
  const { exitCode, text } = await testDesign(design, { cases, runs, seed: seedFor(name) });
  expect(exitCode, text).toBe(0);
});
