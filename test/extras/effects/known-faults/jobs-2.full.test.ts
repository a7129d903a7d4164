/** The second half of the job programs in test/corpus/effects/jobs/, and the two whose first file or twin is wrong. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../known.ts';
import { failedIn, flat } from '../tested.ts';
import { faultIn, JOBS, JOBS_WITH_RIGHT_TWINS } from './batches.ts';
import { replayerOf } from './replay.ts';
import { partOf, testReplays, testSearches } from './twins.ts';

const replayer = replayerOf(JOBS);
const faults = partOf(JOBS_WITH_RIGHT_TWINS, 2, 2);
const stockFirst = faultIn(JOBS, 'stock-first');

testReplays(replayer, faults);
testSearches(replayer, [...faults, stockFirst]);

test('the first file of campaign-done is told what to change, and blames nobody', KNOWN, async () => {
  const twin = await replayer.run('campaign-done', 'repaired');
  expect([twin.exitCode, flat(twin.text)]).toEqual([2, expect.stringContaining('push was made 3 times for one order')]);
});

test('effects/jobs/stock-first fails when the provider refuses, and so does its twin', KNOWN, async () => {
  await replayer.expectCaught(stockFirst);
  const twin = await replayer.replay(stockFirst.name, 'repaired');
  expect(failedIn(twin.result), twin.text).toContain('EFFECT-BOOKS.stock');
});
