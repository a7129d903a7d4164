/** The programs of the first blind trial: each fault is caught by the schedule that first caught it, which its right design holds. */
import { sample } from '../../../../test/level.ts';
import { FIRST_BATCH } from './batches.ts';
import { replayerOf } from './replay.ts';

replayerOf(FIRST_BATCH).testReplays((programs) => sample(programs, 11));
