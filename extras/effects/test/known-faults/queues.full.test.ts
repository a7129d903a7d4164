/** The wrong and the right job on each queue of examples/workers, with and without a clock. */
import { expect, test } from 'vitest';
import { mapInWorkerPool } from '../../../../conformance/harness/search/pooled.ts';
import { inTodaysThird } from '../../../../test/rotation.ts';
import { searchTest } from '../../../../test/search.ts';
import { failedIn, reasonIn, tester } from '../tested.ts';
import { shopOnQueue } from '../workers/files.ts';
import { QUEUE_JOBS } from './batches.ts';
import { replayerOf } from './replay.ts';

const { replay, expectFound, testReplays } = replayerOf(QUEUE_JOBS);
const { tested } = tester();

const REPLAYS = 20;
/** A replay mostly waits, and should hold on a busy machine. */
const REPLAYS_AT_ONCE = 5;
/** This limit is only for what hangs: ten minutes for the search, as in other tests, and one for each replay. */
const LIMIT_MS = (10 + REPLAYS) * 60_000;

const REASONS: Readonly<Record<string, unknown>> = {
  celery: 'job/removed-early',
  sidekiq: 'job/removed-early',
  rq: expect.stringMatching(/key/),
  bullmq: 'job/dropped',
  graphile: 'job/before-commit',
};

testReplays();

for (const fault of QUEUE_JOBS.faults) {
  const [rule = ''] = fault.rules;
  const queue = fault.name.replace('/clock', '');

  if (inTodaysThird(Object.keys(REASONS)).includes(fault.name))
    test(`the wrong job on ${queue} also fails in version 3 of the file, which the example has`, async () => {
      const { result, text } = await tested(shopOnQueue(queue, 'wrong', {}, 3), {
        ...fault.search,
        jobs: 1,
        failFast: true,
      });
      expect(failedIn(result), text).toContain(rule);
    });

  searchTest(
    `the search finds the wrong job of ${fault.name}, and ${REPLAYS} replays fail`,
    async () => {
      const { result, text } = await expectFound(fault);
      expect(reasonIn(result, rule), text).toEqual(REASONS[queue]);
      await mapInWorkerPool(Array.from({ length: REPLAYS }), REPLAYS_AT_ONCE, async () => {
        const again = await replay(fault.name);
        expect(failedIn(again.result), again.text).toContain(rule);
      });
    },
    LIMIT_MS,
  );
}
