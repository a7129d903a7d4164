/** The first half of the job programs after public bug reports in test/corpus/effects/jobs/. */
import { JOBS, JOBS_WITH_RIGHT_TWINS } from './batches.ts';
import { replayerOf } from './replay.ts';
import { partOf, testReplays, testSearches } from './twins.ts';

const replayer = replayerOf(JOBS);
const faults = partOf(JOBS_WITH_RIGHT_TWINS, 1, 2);

testReplays(replayer, faults);
testSearches(replayer, faults);
