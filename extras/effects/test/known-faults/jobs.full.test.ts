/** The job programs after public bug reports in extras/effects/test/corpus/effects/jobs/. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { flat } from '../tested.ts';
import { JOBS } from './batches.ts';
import { replayerOf } from './replay.ts';

const replayer = replayerOf(JOBS);

replayer.testReplays();
replayer.testSearches();

test('the first file of campaign-done is told what to change, and blames nobody', KNOWN, async () => {
  const twin = await replayer.run('campaign-done', 'repaired');
  expect([twin.exitCode, flat(twin.text)]).toEqual([2, expect.stringContaining('push was made 3 times for one order')]);
});
