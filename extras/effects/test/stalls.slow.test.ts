import { expect, test } from 'vitest';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { EventLog } from '../../../extras/effects/drivers/event-log.ts';
import { FaultPoints } from '../../../extras/effects/drivers/fault-points.ts';
import { Watchdog } from '../../../extras/effects/drivers/watchdog.ts';
import { rejectIfHarnessStalls } from '../../../extras/effects/search/stalls.ts';
import { searchTest } from '../../../test/search.ts';
import { postgres, served } from './stores/files.ts';
import { tester } from './tested.ts';

const { tested } = tester();
const STALL_MS = 20;
const NEVER = new Promise(() => {});
const STALLED = /the harness has stood still for \d+ s while it was waiting/;

function watched(runMs: number) {
  const faults = new FaultPoints([], { isSpared: () => false, isLate: () => false });
  const watchdog = new Watchdog(runMs, new EventLog(preciseTime), faults);
  const activity = { step: 'waiting', wasActiveAfter: (time: number) => watchdog.wasActiveAfter(time) };
  return { watchdog, guarded: <T>(work: Promise<T>) => rejectIfHarnessStalls(work, activity, STALL_MS) };
}

test('work keeps its result and its error', async () => {
  const { guarded } = watched(60_000);
  expect(await guarded(Promise.resolve(undefined))).toBeUndefined();
  await expect(guarded(Promise.reject(new Error('its own')))).rejects.toThrow('its own');
});

test('a wait is no stall while a time limit runs, and becomes one when that is stopped', async () => {
  const { watchdog, guarded } = watched(60_000);
  watchdog.startTimeLimit('a request');
  expect(await guarded(sleep(5 * STALL_MS).then(() => 'done'))).toBe('done');
  watchdog.stopTimeLimit();
  await expect(guarded(NEVER)).rejects.toThrow(STALLED);
});

test('a wait is no stall while a fault lasts', async () => {
  const { watchdog, guarded } = watched(60_000);
  watchdog.disturbed(60_000);
  expect(await guarded(sleep(5 * STALL_MS).then(() => 'done'))).toBe('done');
});

test('a wait that outlasts the end of its run is a stall', async () => {
  const { watchdog, guarded } = watched(3 * STALL_MS);
  watchdog.startTimeLimit('a request');
  await expect(guarded(NEVER)).rejects.toThrow(STALLED);
  expect(watchdog.problem?.message).toContain('a request was ended');
});

/** PostgreSQL drops a database only after a checkpoint. */
const STOP_CHECKPOINTS = `psql $STORE_URL <<'END'
select format('copy (select where false) to program %L', 'kill -STOP ' || pid)
from pg_stat_activity where backend_type = 'checkpointer' \\gexec
END`;

searchTest('a search ends with an error if its database server stops answering', async () => {
  const { database, books } = postgres();
  const file = {
    ...served('entry.mjs', {}),
    database: { ...database, setup: `${database.setup}\n${STOP_CHECKPOINTS}` },
    books,
  };
  await expect(tested(file)).rejects.toThrow(/stood still for 330 s while it was ending a process/);
});
