/** A log in SQLite is one file, which has every decision that was answered. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, renameSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { site } from './fixtures.ts';
import type { Party } from './party.ts';

const trips = (count: number) =>
  Array.from({ length: count }, (_, index) => ({ compositeId: `trip-${index}`, compositeDigest: 'd' }));
const decide = (log: Party, register: object, value: string) =>
  log.call('log.cas', { ...register, value, writer: 'one' });

test.each([
  ['SIGTERM', 0],
  ['SIGKILL', null],
] as const)('a file that is moved after %s has its decisions and its identity', async (signal, exitCode) => {
  const here = site();
  const log = await here.logServer();
  const answers = await Promise.all(trips(520).map((trip) => decide(log, trip, 'COMMIT')));
  expect(await log.stop(signal)).toBe(exitCode);
  expect(readdirSync(here.folder).filter((name) => name.startsWith('log.sqlite'))).toEqual(['log.sqlite']);
  renameSync(here.path('log.sqlite'), here.path('moved.sqlite'));
  await log.start(['--store', 'sqlite:moved.sqlite']);
  for (const trip of trips(520))
    expect(await log.call('log.read', trip)).toMatchObject({ value: 'COMMIT', registerId: answers[0]?.registerId });
});

test('two processes that write to one file use no WAL, and each register has one winner', async () => {
  const here = site();
  const [one, two] = await Promise.all([here.logServer(), here.logServer(undefined, 'second')]);
  const races = trips(200).map((trip) => Promise.all([decide(one, trip, 'COMMIT'), decide(two, trip, 'ABORT')]));
  for (const [first, second] of await Promise.all(races)) {
    expect([first.outcome, second.outcome].toSorted()).toEqual(['refused', 'won']);
    expect(second.value).toBe(first.value);
  }
  const asked = 'PRAGMA journal_mode; PRAGMA integrity_check; SELECT count(*) FROM decisions';
  expect(String(execFileSync('sqlite3', [here.path('log.sqlite'), asked]))).toBe('delete\nok\n201\n');
});

test('a file that another program has open with a WAL is refused, and left as it is', async () => {
  const here = site();
  const other = spawn('sqlite3', [here.path('log.sqlite')]);
  onTestFinished(() => void other.kill());
  other.stdin.write('CREATE TABLE own (note); PRAGMA journal_mode = WAL; INSERT INTO own VALUES (1);\n.print ready\n');
  for (let said = ''; !said.includes('ready');) said += await once(other.stdout, 'data');
  await expect(here.logServer()).rejects.toThrow('stop the other program that has it open');
  expect(String(execFileSync('sqlite3', [here.path('log.sqlite'), 'PRAGMA journal_mode']))).toBe('wal\n');
});
