/** Programs that are only slow, each under the one fault at which that matters. */
import { describe, expect, test } from 'vitest';
import { failedIn, flat, tester } from '../tested.ts';
import { lastSeat, server, worker } from './paced.ts';

const { tested, written } = tester();

describe('a worker that retries under a new key', () => {
  const backingOff = (seconds: number) => worker('retries-under-a-new-key', seconds / 3);

  test('is caught after a minute, and the report names the wait and the horizon', async () => {
    const { result, text } = await tested(backingOff(60), { only: 'reply-lost' });
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
    expect(text).toMatch(/clock \d+ seconds pass/);
    expect(flat(text)).toContain('Time virtual, with a horizon of 2 days');
    expect(result.search?.time).toEqual({ mode: 'virtual', horizonMs: 2 * 86_400_000 });
  });

  test('is not fixed by a longer backoff', async () => {
    const { schedules } = await tested(backingOff(1), { only: 'reply-lost' });
    const { text } = await tested(backingOff(60), { schedule: written(schedules[0]?.schedule ?? {}) });
    expect(text).toContain('STILL FAILS');
  });

  test('is caught after 50 minutes, unless the file has a shorter clock', async () => {
    const file = backingOff(3_000);
    expect((await tested(file, { only: 'reply-lost' })).exitCode).toBe(1);
    expect((await tested({ ...file, clock: '10m' }, { only: 'reply-lost' })).exitCode).toBe(0);
  });
});

test.each([false, true])(
  'a server that computes before it charges again is caught (real time: %s)',
  async (realTime) => {
    const { result, text } = await tested(server('charges-after-work', 1), { only: 'repeat', realTime });
    expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
  },
);

test.each([
  ['', {}, false],
  [', under a written clock', { clock: '1h' }, false],
  [', in real time', {}, true],
])('a rival that sleeps in a check of 1.5 s is not taken for blocked%s', async (_, more, realTime) => {
  const { result, text } = await tested(lastSeat('sells-after-the-lock', 1.5, more), { only: 'rival', realTime });
  expect(failedIn(result), text).toEqual(['EFFECT-OVERSOLD.pay']);
});

test('two copies overlap behind a rate limit of 0.5 s', async () => {
  const { result, text } = await tested(server('marks-after-the-charge', 1), { only: 'overlap' });
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.charge']);
});

test.each([false, true])('a right worker with a lease of 15 s passes (real time: %s)', async (realTime) => {
  const { exitCode, text } = await tested(worker('has-a-lease', 1), { only: 'kill-before', realTime });
  expect(exitCode, text).toBe(0);
});

test('a pass says that a pause of many short sleeps is not seen', async () => {
  const { result, text } = await tested(server('counts-its-sleeps', 120, { clock: '1h' }), { only: 'repeat' });
  expect(result.unseen, text).toContainEqual(expect.stringContaining('adds up from many short sleeps'));
});
