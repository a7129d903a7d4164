/** The wrong job on each queue of examples/workers, with and without a clock. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test } from 'vitest';
import { pooled } from '../../../../conformance/search/pooled.ts';
import { installIn } from '../examples.ts';
import { failedIn, reasonIn, tester } from '../tested.ts';
import { CLOCKS, pathOfQueue, QUEUES, shopOnQueue } from './files.ts';

const { tested, written } = tester();
beforeAll(() => installIn(QUEUES));

const MAX_LINES = 15;
/** `REPLAYS=20` repeats the measurement of docs/figures.md. */
const REPLAYS = Number(process.env.REPLAYS ?? 2);
/** A replay mostly waits, and should hold on a busy machine. */
const REPLAYS_AT_ONCE = 5;
/** Only for what hangs: ten minutes for the search, as in other tests, and one for each replay. */
const LIMIT = { timeout: (10 + REPLAYS) * 60_000 };

const ROWS = [
  { queue: 'celery', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/removed-early' },
  { queue: 'sidekiq', fault: 'kill-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/removed-early' },
  { queue: 'rq', fault: 'reply-lost', rule: 'SAGA-DOUBLE.charge', reason: expect.stringMatching(/key/) },
  { queue: 'bullmq', fault: 'error-before', rule: 'SAGA-SUCCESS.charge', reason: 'job/dropped' },
  { queue: 'graphile', fault: 'rival', rule: 'SAGA-SUCCESS.charge', reason: 'job/before-commit' },
];

describe.each(ROWS)('$queue', LIMIT, ({ queue, fault, rule, reason }) => {
  test(`needs at most ${MAX_LINES} lines, with a clock`, () => {
    expect(readFileSync(pathOfQueue(queue), 'utf8').trim().split('\n').length + 1).toBeLessThanOrEqual(MAX_LINES);
  });

  test.each(CLOCKS)('the wrong job fails %s, and its failure replays', async (_, clock) => {
    const file = shopOnQueue(queue, 'wrong', clock);
    const { result, text, schedules } = await tested(file, { only: fault, jobs: 2, failFast: true });
    expect(reasonIn(result, rule), text).toEqual(reason);
    const schedule = written(schedules[0]?.schedule ?? {}, `${queue}.failure.json`);
    await pooled(Array.from({ length: REPLAYS }), REPLAYS_AT_ONCE, async () => {
      const replay = await tested(file, { schedule });
      expect(failedIn(replay.result), replay.text).toContain(rule);
    });
  });
});
