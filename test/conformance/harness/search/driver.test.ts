import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { SearchDriver } from '../../../../conformance/harness/search/driver.ts';
import { seedOr } from '../../../search.ts';

test('every piece of work is dealt to exactly one shard', () =>
  fc.assert(
    fc.property(fc.nat(), fc.integer({ min: 1, max: 9 }), (lot, of) => {
      const shards = Array.from({ length: of }, (_, index) => new SearchDriver({ part: { index: index + 1, of } }));
      expect(shards.filter((each) => each.isOfThisShard(lot))).toHaveLength(1);
    }),
    { seed: seedOr(1), numRuns: 30 },
  ));

test('work is done again until its result is final, and a damaged entry counts as absent', async () => {
  const units = new Map<string, unknown>([['plays', 'damaged']]);
  const driver = new SearchDriver({
    journal: { recalled: (key) => units.get(key), keep: (key, value) => units.set(key, value) },
  });
  let plays = 0;
  const ask = () =>
    driver.runUnlessInJournal(
      { key: 'plays', schema: z.int() },
      async () => ++plays,
      (value) => value > 1,
    );
  expect([await ask(), await ask(), await ask()]).toEqual([1, 2, 2]);
});
