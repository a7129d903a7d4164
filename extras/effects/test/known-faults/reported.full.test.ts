/** The programs after public bug reports in extras/effects/test/corpus/effects/reported/. */
import { REPORTED } from './batches.ts';
import { replayerOf } from './replay.ts';

const { testReplays, testSearches } = replayerOf(REPORTED);

testReplays();
testSearches();
