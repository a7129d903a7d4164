/** Workers that poll slowly or send heartbeats, each under the one schedule at which that matters. */
import { describe, expect, test } from 'vitest';
import { CLOCKS } from './files.ts';
import { shop } from './habits.ts';
import { played } from './played.ts';

describe('a heartbeat is no job', () => {
  test.each(['heartbeat', 'pings'])('so a slow worker with %s still overtakes the commit', async (habit) => {
    const file = shop(`queues-early ${habit}`, 4);
    const run = await played(file, 'rival', 'pay/sql(COMMIT) and the worker#1');
    expect(run.broken).toEqual(['SAGA-SUCCESS.charge']);
  });

  test('so a worker that has one may poll more slowly than limits.repairMs', () => played(shop('heartbeat', 14)));
});

test.each(CLOCKS)('a worker that begins its job before the commit is even sent overtakes it, %s', async (_, clock) => {
  const file = shop('queues-early slow-commit', 0.05, { ...clock, limits: { rivalMs: 5_000 } });
  const run = await played(file, 'rival', 'pay/sql(COMMIT) and the worker#1');
  expect(run.broken).toEqual(['SAGA-SUCCESS.charge']);
});

test('a slow worker gets a poll for each step of its job', () => played(shop('two-steps', 12)));
