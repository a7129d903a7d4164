/** A program that adds up its pause from many sleeps gets the verdict of one that sleeps once. */
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { failedIn, HEAD, tester } from '../tested.ts';

const { tested } = tester();

const retrying = (count: number, seconds: number, KEYED: string) => ({
  ...HEAD,
  version: 2,
  cwd: fileURLToPath(new URL('.', import.meta.url)),
  serve: { run: 'python3 -B counting.py', port: 'env:PORT' },
  env: { COUNT: `${count}`, PAUSE: `${seconds}`, KEYED },
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
  actions: { pay: { call: 'POST /{order}' } },
});

test.each([
  [1, 60],
  [20, 3],
  [300, 1],
])('a second charge after %d sleeps of %d s fails', async (count, seconds) => {
  const { result, text } = await tested(retrying(count, seconds, ''), { only: 'reply-lost', jobs: 1 });
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test.each([
  [1, 300],
  [300, 1],
  [600, 0.5],
  [1_500, 0.2],
])('a right retry after %d sleeps of %d s passes', async (count, seconds) => {
  const { exitCode, text } = await tested(retrying(count, seconds, 'yes'), { only: 'request-lost', jobs: 1 });
  expect(exitCode, text).toBe(0);
});

test('a loop that is too long to follow shortens the horizon of the report', async () => {
  const { result, text } = await tested(retrying(2_000, 0.25, ''), { only: 'reply-lost', jobs: 1 });
  expect(result.search?.time, text).toEqual({ mode: 'virtual', horizonMs: 60_000 });
  expect(result.unseen[0]).toContain('later than 60 seconds after a fault');
});
