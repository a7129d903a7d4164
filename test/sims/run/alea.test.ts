import { fc, test as law } from '@fast-check/vitest';
import seedrandom from 'seedrandom';
import { expect } from 'vitest';
import { Alea } from '../../../sims/run/alea.ts';

const seeds = fc.oneof(
  fc.string({ unit: 'binary', maxLength: 200 }),
  fc.nat(999_999_999).map((run) => `1/${run}`),
);

law.prop([fc.array(seeds, { minLength: 1 })], { numRuns: 500 })('every seed gives the numbers of seedrandom', (all) => {
  const ours = new Alea();
  for (const seed of all) {
    ours.seed(seed);
    const theirs = seedrandom.alea(seed);
    expect(Array.from({ length: 50 }, () => ours.next())).toEqual(Array.from({ length: 50 }, () => theirs()));
  }
});
