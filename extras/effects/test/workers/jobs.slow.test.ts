/** The one test of a worker that runs on every change. jobs.full.test.ts has the others. */
import { expect, test } from 'vitest';
import { flat, reasonIn, tester } from '../tested.ts';
import { shopOnRedis } from './files.ts';

const { tested } = tester();

test('a job that was removed before its work is lost at a kill, and no repeat of the client hides that', async () => {
  const { result, text } = await tested(shopOnRedis('pops'), { only: 'kill-before', failFast: true });
  expect(reasonIn(result, 'SAGA-SUCCESS.charge'), text).toBe('job/removed-early');
  expect(flat(text)).toMatch(/> \d+ worker BRPOP jobs \(takes the job, and removes it\)/);
  expect(text.match(/client POST \/pay/g)).toHaveLength(1);
});
