/** The right job on each queue of examples/workers, with and without a clock. */
import { beforeAll, describe, expect, test } from 'vitest';
import { installIn } from '../examples.ts';
import { tester } from '../tested.ts';
import { CLOCKS, QUEUES, shopOnQueue } from './files.ts';

const { tested } = tester();
beforeAll(() => installIn(QUEUES));

describe.each(CLOCKS.toReversed())('%s', (_, clock) => {
  test.each(['graphile', 'bullmq', 'sidekiq', 'celery', 'rq'])(
    'the right job on %s passes every single fault',
    async (queue) => {
      const { exitCode, text } = await tested(shopOnQueue(queue, 'right', clock), { jobs: 4 });
      expect(exitCode, text).toBe(0);
    },
  );
});
