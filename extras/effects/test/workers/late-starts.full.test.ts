/** Workers that start late, each under the one schedule at which that matters. */
import { describe, expect, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { CLOCKS } from './files.ts';
import { shop } from './habits.ts';
import { played } from './played.ts';

test('a job that the harness holds for a race is not missing, however slowly the second worker starts', async () => {
  const slowSecondStart = `flock -n $HOME/leader true || timeout 8 sh -c 'while :; do :; done'`;
  const worker = `${slowSecondStart}; flock $HOME/leader python3 -B habits.py work`;
  const file = shop('', 2, { worker, workers: 2, limits: { repairMs: 3_000 } });
  const run = await played(file, 'rival', 'pay/sql(select id from orders where id = ?) and another consumer#1');
  expect(run.broken).toEqual([]);
});

describe('a second worker', () => {
  const { tested } = tester();
  const worker = 'mkdir $HOME/first || sleep 3; exec python3 -B habits.py work';

  test.each(CLOCKS)('that sleeps at its start still takes part in the race, %s', async (_, clock) => {
    const file = shop('new-key', 0.1, { worker, workers: 2, ...clock });
    const { result, text } = await tested(file, { only: 'rival', failFast: true });
    expect([failedIn(result), text]).toEqual([['SAGA-DOUBLE.charge'], expect.stringContaining('worker-2')]);
  });
});

describe('a worker that sleeps before its first poll gets the time until its next one', () => {
  const worker = 'sleep 2; exec python3 -B habits.py work';

  test('to do what is missing', async () => {
    expect((await played(shop('next-poll', 16, { worker }), 'request-lost')).broken).toEqual([]);
  });

  test('to charge again', async () => {
    const run = await played(shop('next-poll new-key', 8, { worker }), 'reply-lost');
    expect(run.broken).toEqual(['SAGA-DOUBLE.charge']);
  });
});
