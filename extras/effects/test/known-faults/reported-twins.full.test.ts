/** The two repaired twins in extras/effects/test/corpus/effects/reported/ that did not pass in their first run, although their files were right. */
import { expect, test } from 'vitest';
import { KNOWN } from '../../../../test/known.ts';
import { inTodaysThird } from '../../../../test/rotation.ts';
import { sizeOf } from '../../../../test/search.ts';
import { REPORTED } from './batches.ts';
import { replayerOf } from './replay.ts';

const { run } = replayerOf(REPORTED);

/** `.ci/search` also tries the faults that need only one request. */
const FAULTS = sizeOf({ sample: { only: 'rival,followed,together,overlap' }, whole: {} });

test.each(inTodaysThird(['05-meeting-requests', '19-web-shop']))(
  'the twin of %s holds when two requests meet',
  KNOWN,
  async (name) => {
    const { exitCode, text } = await run(name, 'repaired', FAULTS);
    expect(exitCode, text).toBe(0);
  },
);
