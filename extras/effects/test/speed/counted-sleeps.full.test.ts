/** A program that adds up its pause from many sleeps gets the verdict of one that sleeps once. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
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

describe('in Node, whose server has timers of its own', () => {
  const inNode = (seconds: number, KEYED: string) => ({
    ...retrying(480 / seconds, seconds, KEYED),
    serve: { run: 'node counting.mjs', port: 'env:PORT' },
  });

  test.each([5, 10, 30, 60, 480])('a second charge after eight minutes in sleeps of %d s fails', async (seconds) => {
    const { result, text } = await tested(inNode(seconds, ''), { only: 'reply-lost', jobs: 1 });
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  });

  test('a retry under its key passes, with the whole horizon', async () => {
    const { exitCode, result, text } = await tested(inNode(30, 'yes'), { only: 'reply-lost', jobs: 1 });
    expect([exitCode, result.search?.time], text).toEqual([0, { mode: 'virtual', horizonMs: 2 * 86_400_000 }]);
  });
});

describe('after a call has timed out by time-passes', () => {
  const options = { only: 'time-passes', depth: 1, jobs: 1 };
  const booking = (count: number, seconds: number, GIVES_UP: string) => ({
    ...retrying(count, seconds, 'yes'),
    clock: '1h',
    serve: { run: 'python3 -B booking.py', port: 'env:PORT' },
    env: { COUNT: `${count}`, PAUSE: `${seconds}`, GIVES_UP, DATA: '{dir}' },
    books: { charge: { run: 'cat {dir}/{order} 2>/dev/null; true', count: 'paid' } },
  });

  test.each([
    [1, 120],
    [120, 1],
    [240, 0.5],
  ])('a right retry after %d sleeps of %d s passes', async (count, seconds) => {
    const { exitCode, text } = await tested(booking(count, seconds, ''), options);
    expect(exitCode, text).toBe(0);
  });

  test('a program that gives up after its sleeps fails', async () => {
    const { result, text } = await tested(booking(120, 1, 'yes'), options);
    expect(failedIn(result), text).toContain('SAGA-SUCCESS.charge');
  });
});
