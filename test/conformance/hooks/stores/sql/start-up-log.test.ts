import { expect, test } from 'vitest';
import { StartUpLog } from '../../../../../conformance/hooks/stores/sql/start-up-log.ts';

const OF_JOB = 'UPDATE holds SET state = ? WHERE key = ?';
const PURGE = 'DELETE FROM holds WHERE state = ?';
const changing = (rowCount: number) => ({ kind: 'other', text: '', rowCount }) as const;
const ONE_ROW = { kind: 'value', text: '', rowCount: 1 } as const;

async function start(log: StartUpLog, work: () => void): Promise<void> {
  await log.watchStart(Promise.resolve().then(work));
}

function logOfRunningService(): StartUpLog {
  const log = new StartUpLog();
  log.add(OF_JOB, changing(1));
  return log;
}

test('a statement that only the start sends is a change, also if an earlier start has sent it', async () => {
  const log = logOfRunningService();
  await start(log, () => log.add(PURGE, changing(2)));
  await start(log, () => log.add(PURGE, changing(1)));
  expect(log.changes).toEqual([PURGE]);
});

test.each([
  ['a job that is retried at once', OF_JOB, changing(1)],
  ['a statement that finds no row', PURGE, changing(0)],
  ['a table of its own', 'INSERT INTO boots VALUES (?)', changing(1)],
  ['a locking read', 'SELECT key FROM holds FOR UPDATE', ONE_ROW],
  ['a locking read in a WITH', 'WITH due AS (SELECT key FROM holds FOR UPDATE) SELECT key FROM due', ONE_ROW],
])('%s is no change by the start-up routine', async (_, shape, response) => {
  const log = logOfRunningService();
  await start(log, () => log.add(shape, response));
  expect(log.changes).toEqual([]);
});

test('only the last start counts', async () => {
  const log = logOfRunningService();
  await start(log, () => log.add(PURGE, changing(1)));
  await start(log, () => {});
  expect(log.changes).toEqual([]);
});
