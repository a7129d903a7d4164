/** How a lasting log is opened when others have its file, or its server falls silent. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { openDecisionLog } from '../../../../extras/production/log/open-log.ts';
import { parseLogUrl } from '../../../../extras/production/log/reach.ts';
import { SCHEMA } from '../../../../extras/production/log/sqlite.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-opening-'));
afterAll(() => rmSync(folder, { recursive: true }));

const TRIP = { compositeId: 'trip', compositeDigest: 'd' };

async function opened(file: string) {
  const log = await openDecisionLog(`sqlite:${file}`);
  onTestFinished(() => log.close?.());
  return log;
}

/** A connection as releases up to 0.4 have one. */
function withWal(file: string) {
  const db = new DatabaseSync(file);
  db.exec(`PRAGMA journal_mode = WAL; ${SCHEMA}; INSERT INTO decisions VALUES ('trip', 'd', 'COMMIT', 'older')`);
  return db;
}

test('two parties that both wait to convert a file with a WAL do not shut each other out', async () => {
  const file = join(folder, 'converted');
  const older = withWal(file);
  const opening = Promise.all([opened(file), opened(file)]);
  await new Promise((resolve) => setTimeout(resolve, 100));
  older.close();
  for (const log of await opening) expect(await log.read(TRIP)).toEqual({ value: 'COMMIT', writer: 'older' });
});

test('a log to whose file another program has given a WAL says so, and has every decision after a restart', async () => {
  const file = join(folder, 'turned');
  const log = await opened(file);
  const older = withWal(file);
  await expect(log.read(TRIP)).rejects.toThrow('has been given a WAL');
  await expect(log.write(TRIP, 'ABORT', { name: 'one', role: 'child' })).rejects.toThrow('has been given a WAL');
  older.close();
  await log.close?.();
  expect(await (await opened(file)).read(TRIP)).toMatchObject({ value: 'COMMIT' });
});

test('a PostgreSQL that falls silent after the login, as a pooler without its server does, is given up', async () => {
  const [loggedIn, ready] = ['R\0\0\0\x08\0\0\0\0', 'Z\0\0\0\x05I'];
  const pooler = createServer((socket) =>
    socket.on('error', () => {}).once('data', () => socket.write(loggedIn + ready)),
  );
  await once(pooler.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void pooler.close());
  const url = `postgres://app@127.0.0.1:${(pooler.address() as AddressInfo).port}/app?sslmode=disable`;
  await expect(openDecisionLog(url, { timeoutMs: 50 })).rejects.toThrow('timeout');
});

test.each(['postgres://app@db.example/app', 'etcd://127.0.0.1,b.example'])('%s must say whether it has TLS', (url) => {
  expect(() => parseLogUrl(url)).toThrow('says nothing of TLS');
  expect(parseLogUrl(`${url}?sslmode=verify-full`).transports).toEqual([{ mode: 'verify-full' }]);
  expect(parseLogUrl(`${url}?sslmode=disable`).transports).toEqual([null]);
});

test.each(['postgres://localhost/app', 'postgres:///app', 'etcd://[::1]:2379', 'etcds://a.example'])(
  '%s needs no sslmode',
  (url) => expect(parseLogUrl(url).transports).not.toEqual([]),
);
