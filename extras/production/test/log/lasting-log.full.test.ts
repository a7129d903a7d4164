/** The logs of `composite-finality/log` on real stores, when those lose their data or fall silent. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { openDecisionLog } from '../../../../extras/production/log/open-log.ts';
import { openJournal, type Row } from '../../../../extras/production/sink/index.ts';
import { Servers } from '../conformance/log/servers.ts';
import { scene } from '../kit/scene.ts';
import { post } from '../sidecar/sidecars.ts';

const servers = new Servers();
const file = servers.folderFor('log');
const urls = { SQLite: `sqlite:${file}`, PostgreSQL: '', etcd: '' };
const COORDINATOR = { name: 'one', role: 'coordinator' } as const;

async function sql(text: string, url = urls.PostgreSQL): Promise<unknown[]> {
  const client = new pg.Client(url);
  await client.connect();
  return (await client.query(text).finally(() => client.end())).rows;
}

async function opened(url: string) {
  const log = await openDecisionLog(url);
  onTestFinished(() => log.close?.());
  return log;
}

beforeAll(async () => {
  urls.etcd = (await servers.running(await servers.etcd())).url.replace(':http', '');
  urls.PostgreSQL = (await servers.running(await servers.postgres())).url.replace(/^postgres:/, '');
  await vi.waitFor(() => sql('SELECT 1'), 30_000);
}, 120_000);
afterAll(() => servers.end());

const EMPTY = {
  SQLite: () => execFileSync('sqlite3', [file, 'DELETE FROM decisions']),
  PostgreSQL: () => sql('TRUNCATE finality_log_decisions'),
  etcd: () => post(`${urls.etcd.replace('etcd', 'http')}/v3/kv/deleterange`, { key: btoa('f'), range_end: btoa('g') }),
};

describe.each(['SQLite', 'PostgreSQL', 'etcd'] as const)('a log in %s', (store) => {
  test('that was emptied is neither read nor written', async () => {
    const [log, trip] = [await opened(urls[store]), { compositeId: 'trip', compositeDigest: 'd' }];
    expect(await log.write(trip, 'COMMIT', COORDINATOR)).toEqual({ outcome: 'won' });
    expect(await log.write(trip, 'ABORT', COORDINATOR)).toEqual({ outcome: 'refused', value: 'COMMIT' });
    await EMPTY[store]();
    await expect(log.read(trip)).rejects.toThrow('emptied or replaced');
    const next = await opened(urls[store]);
    await expect(log.write(trip, 'ABORT', COORDINATOR)).rejects.toThrow('emptied or replaced');
    expect(await next.read(trip)).toEqual({ value: 'EMPTY' });
  });

  test.each([
    ['a\0x', 'a\0y'],
    ['a\ud800', 'a\ud801'],
  ])('keeps %j apart from %j, or refuses it', async (one, other) => {
    const log = await opened(urls[store]);
    const write = (compositeId: string) =>
      log.write({ compositeId, compositeDigest: 'd' }, 'COMMIT', COORDINATOR).then(
        ({ outcome }) => outcome,
        () => 'error',
      );
    expect(`${await write(one)} ${await write(other)}`).toMatch(/^(won won|error error)$/);
  });

  test.each(['URL', 'object'])('that was emptied puts a promise on HOLD, also after a restart: as %s', async (form) => {
    const rows = new Map<string, Row>();
    const start = async () => {
      const log = form === 'URL' ? urls[store] : await opened(urls[store]);
      return scene(() => ({ log }), rows);
    };
    const { sink, prepared, alerts, provider } = await start();
    const child = await prepared();
    await (await opened(urls[store])).write(child, 'COMMIT', COORDINATOR);
    await EMPTY[store]();
    expect(await sink.handle('sink.abort', child)).toMatchObject({ decision: 'HOLD' });
    expect([alerts, provider.held.size]).toMatchObject([[{ reasonCode: 'EF-048' }], 1]);
    await sink.close();
    await (await opened(urls[store])).write(child, 'ABORT', COORDINATOR);
    expect(await (await start()).sink.handle('sink.abort', child)).toMatchObject({ decision: 'HOLD' });
    await EMPTY[store]();
  });
});

test('a write that has found the SQLite file locked leaves no stale view behind', async () => {
  const [log, trip] = [await opened(urls.SQLite), { compositeId: 'locked', compositeDigest: 'd' }];
  const other = spawn('sqlite3', [file]);
  onTestFinished(() => void other.kill());
  other.stdin.write(`BEGIN; INSERT INTO decisions VALUES ('locked', 'd', 'COMMIT', 'other'); SELECT 1;\n`);
  await once(other.stdout, 'data');
  await expect(log.write(trip, 'ABORT', COORDINATOR)).rejects.toThrow('locked');
  expect(await log.read(trip)).toEqual({ value: 'EMPTY' });
  other.stdin.end('COMMIT;\n');
  await once(other, 'exit');
  expect(await log.read(trip)).toEqual({ value: 'COMMIT', writer: 'other' });
});

describe('in PostgreSQL', () => {
  const trip = { compositeId: 'trip', compositeDigest: 'd' };
  async function database(name: string, options = ''): Promise<string> {
    await sql(`CREATE DATABASE ${name} ${options}`);
    return urls.PostgreSQL.replace(/\w+$/, name);
  }

  test('a decision is committed synchronously, whatever the database prefers', async () => {
    const url = await database('hasty');
    await sql('ALTER DATABASE hasty SET synchronous_commit = off');
    const log = await opened(url);
    await sql(
      `CREATE TABLE seen (setting text);
      CREATE FUNCTION see() RETURNS trigger LANGUAGE plpgsql
        AS $$ BEGIN INSERT INTO seen VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$;
      CREATE CONSTRAINT TRIGGER see AFTER INSERT ON finality_log_decisions INITIALLY DEFERRED
        FOR EACH ROW EXECUTE FUNCTION see()`,
      url,
    );
    await log.write(trip, 'COMMIT', COORDINATOR);
    expect(await sql('TABLE seen', url)).toEqual([{ setting: 'on' }]);
    expect(await log.settings?.()).toContainEqual({ name: 'synchronous_commit', value: 'on' });
  });

  test('a silent connection to the log is replaced, and does not keep it from closing', async () => {
    const [url, sockets] = [new URL(await database('silent')), [] as Socket[]];
    const port = Number(url.port);
    const way = createServer({ allowHalfOpen: true }, (near) => {
      sockets.push(near.on('error', () => {}));
      near.pipe(connect(port, '127.0.0.1').on('error', () => {})).pipe(near);
    });
    await once(way.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => {
      way.close();
      for (const socket of sockets) socket.destroy();
    });
    url.port = String((way.address() as AddressInfo).port);
    const log = await openDecisionLog(url.href);
    for (const socket of sockets) socket.unpipe();
    await expect(log.read(trip)).rejects.toThrow('timeout');
    expect(await log.read(trip)).toEqual({ value: 'EMPTY' });
    for (const socket of sockets) socket.unpipe();
    await log.close?.();
  });

  test('a journal in LATIN1 keeps any character, and finds the rows that an earlier release wrote', async () => {
    const url = await database('latin', `ENCODING 'LATIN1' LOCALE 'C' TEMPLATE template0`);
    await (await openJournal(url)).close?.();
    await sql(`INSERT INTO finality_sink_journal VALUES ('["staged","Zoë"]', '"é"', false)`, url);
    const journal = await openJournal(url);
    onTestFinished(() => journal.close?.());
    await journal.write([{ key: '["staged","€"]', value: '"5 € 🎁"', isLive: false }]);
    const rows = await journal.read?.(['["staged","Zoë"]', '["staged","€"]']);
    expect(rows?.map(({ key, value }) => `${key} ${JSON.parse(String(value))}`).sort()).toEqual([
      '["staged","Zoë"] é',
      '["staged","€"] 5 € 🎁',
    ]);
  });
});
