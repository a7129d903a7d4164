/** Public bug reports as model-written programs with their real delays. extras/effects/test/corpus/effects/README.md has the sources. */
import { expect, test } from 'vitest';
import { searchRows } from '../../../../test/search.ts';
import { CLOCK_REPORTS } from './batches.ts';
import { replayerOf } from './replay.ts';

const { run, testReplays, testSearches } = replayerOf(CLOCK_REPORTS);

testReplays();
testSearches();

for (const { name } of searchRows(CLOCK_REPORTS.faults))
  test(`the search holds nothing against the twin of ${name}`, async () => {
    const { exitCode, text } = await run(name, 'repaired', { jobs: 2 });
    expect(exitCode, text).toBe(0);
  });
