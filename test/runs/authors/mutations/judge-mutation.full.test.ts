/**
 * `finality mutate --simulate` finds the mutations with a seed that is not the recorded one. Every mutation is also caught
 * elsewhere: by `judge-mutation.slow.test.ts`, or by `mutants.full.test.ts` of the gate or of sagas.
 */
import { afterAll, expect, test } from 'vitest';
import { SIMULATED_MUTATION_IDS } from '../../../../runs/authors/mutations/expectations.ts';
import { folder } from '../../../bin/folder.ts';
import { sampleOf, sizeOf } from '../../../search.ts';

const { finality, remove } = folder();
afterAll(remove);

test('seeded runs, vectors and lint catch the mutations of the table', () => {
  const rows = sizeOf({ sample: ['--only', sampleOf(SIMULATED_MUTATION_IDS, 10).join()], whole: [] });
  const { code, out, err } = finality(['mutate', '--simulate', '--enough', '1', '--seed', 'ci', ...rows]);
  expect(code, `${out}${err}`).toBe(0);
});
