/** What a program does by itself while the horizon passes must not cost it its verdict. */
import { expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { server } from './paced.ts';

const { tested } = tester();
const options = { only: 'reply-lost', jobs: 1 };

test('a call that the file does not name sends a right program to real time, and a warning names the call', async () => {
  const { exitCode, result, text } = await tested(server('reports-its-usage', 1), options);
  expect([exitCode, result.search?.time?.mode], text).toEqual([0, 'real']);
  expect(result.oddities.join()).toContain('POST /usage');
});

test('a read that the file does not name excuses no double', async () => {
  const { result, text } = await tested(server('reads-its-usage-and-has-no-key', 1), options);
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test('an invariant that a periodic job breaks for a moment holds', async () => {
  const always = { balanced: { call: 'GET /imbalance' } };
  const { exitCode, text } = await tested(server('moves-fees', 1, { always }), options);
  expect(exitCode, text).toBe(0);
});

test('a program that never sleeps passes in real time', async () => {
  const { exitCode, result, text } = await tested(server('never-sleeps', 1, { limits: { runMs: 8_000 } }), options);
  expect([exitCode, result.search?.time?.why], text).toEqual([0, 'a process computes without a pause']);
});
