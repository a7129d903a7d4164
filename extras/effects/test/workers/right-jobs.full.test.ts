/**
 * The right job on each queue of examples/workers, with and without a clock. `.ci/full` searches one of them, and
 * known-faults/queues.full.test.ts runs each under the schedule that catches its wrong job.
 */
import { beforeAll, expect, test } from 'vitest';
import { installIn } from '../../../../test/installed.ts';
import { sampleOf } from '../../../../test/search.ts';
import { tester } from '../tested.ts';
import { CLOCKS, QUEUES, shopOnQueue } from './files.ts';

const { tested } = tester();
beforeAll(() => installIn(QUEUES));

const ROWS = CLOCKS.toReversed().flatMap(([label, clock]) =>
  ['bullmq', 'graphile', 'sidekiq', 'celery', 'rq'].map((queue) => [queue, label, clock] as const),
);

test.each(sampleOf(ROWS, ROWS.length))('the right job on %s passes every single fault %s', async (queue, _, clock) => {
  const { exitCode, text } = await tested(shopOnQueue(queue, 'right', clock, 3), { jobs: 4 });
  expect(exitCode, text).toBe(0);
});
