/** The first half of the programs after public bug reports in test/corpus/effects/reported/. */
import { REPORTED } from './batches.ts';
import { replayerOf } from './replay.ts';
import { partOf, testReplays, testSearches } from './twins.ts';

const replayer = replayerOf(REPORTED);
const faults = partOf(REPORTED.faults, 1, 2);

testReplays(replayer, faults);
testSearches(replayer, faults);
