/** The proxies are transparent: the same answers as without them, nothing lost at a close, and no more read than is taken. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync } from 'node:fs';
import { connect, type NetConnectOpts } from 'node:net';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import * as fc from 'fast-check';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { DatabaseKind } from '../../../../conformance/harness/effects-file/flow-schema.ts';
import { encodeRedisCommand } from '../../../../conformance/harness/stores/redis-wire.ts';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { Database } from '../../../../extras/effects/database/database.ts';
import { Redis } from '../../../../extras/effects/database/redis.ts';
import { seedOr } from '../../../../test/search.ts';
import { KINDS, opened, usersServer } from './servers.ts';

const SERVERS = { postgres: await usersServer('postgres'), mysql: await usersServer('mysql') };
const POLL = { timeout: 60_000 };

/** Two URLs of one new database, which has the table `t`. */
async function urlsOf(kind: DatabaseKind, parameters = '', login = {}) {
  const users = SERVERS[kind];
  vi.stubEnv('TEST_SERVER', users.url() + parameters);
  const server = new DatabaseServer({ kind, server: 'env:TEST_SERVER', ...login }, users.parent);
  onTestFinished(() => server.close());
  const database = new Database({ kind, name: 'database', place: ['database'] }, server, {
    isPruned: true,
    isKeeping: false,
  });
  const through = await opened(database, users.parent);
  const rows = async (sql: string) => (await database.query('the test', sql, () => undefined)).json;
  await rows('create table t (a int unique)');
  return { through, direct: through.replace(/:\d+\//, `:${users.port}/`), rows };
}

async function postgresAt(url: string): Promise<pg.Client> {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return client;
}

type Step = readonly [sql: string, value: number, isPrepared: boolean];
const COMMON = [
  'begin',
  'commit',
  'rollback',
  'savepoint s',
  'rollback to savepoint s',
  'insert into t values (?)',
  'delete from t where a = ?',
  'select a from t order by a',
  'selec',
  '',
  "select repeat('é', 70000)",
  'select 1; insert into t values (?); select 2',
];
const STATEMENTS = {
  postgres: [
    ...COMMON,
    'select 1 / (600 - n) from generate_series(1, 598 + ?) n',
    'copy t to stdout',
    'listen a; notify a',
  ],
  mysql: [
    ...COMMON,
    "select '', 'abcde' from seq_1_to_600; select 2",
    'select 1 / 0',
    'show warnings',
    'set autocommit = 0',
    'select row_count()',
    "load data local infile 'f' into table t",
  ],
};

async function answersOf(kind: DatabaseKind, uri: string, steps: readonly Step[]): Promise<readonly string[]> {
  /** More packets than their numbers can count. */
  const infileStreamFactory = () => Readable.from(Array.from({ length: 600 }, (_, line) => Buffer.from(`${line}\n`)));
  const client = await (kind === 'postgres'
    ? postgresAt(uri)
    : createConnection({ uri, multipleStatements: true, infileStreamFactory }));
  const send = ([sql, value, isPrepared]: Step): Promise<unknown> => {
    const [plain, isBound] = [sql.replace('?', String(value)), isPrepared && sql.includes('?')];
    if (!(client instanceof pg.Client))
      return (isBound ? client.execute(sql, [value]) : client.query(plain)).then(([rows]) => rows);
    const result = isBound ? client.query(sql.replace('?', '$$1'), [value]) : client.query(plain);
    return result.then((all) => [all].flat().map(({ command, rowCount, rows }) => [command, rowCount, rows]));
  };
  await send(['truncate t', 0, false]);
  const answers: string[] = [];
  for (const step of steps) answers.push(await send(step).then((answer) => JSON.stringify(answer), String));
  await client.end();
  return answers;
}

describe.each(KINDS)('%s', (kind) => {
  it.each(['', '?sslmode=require'])('answers a session as it does without the proxy, with "%s"', async (parameters) => {
    const { through, direct } = await urlsOf(kind, parameters);
    const steps = fc.array(fc.tuple(fc.constantFrom(...STATEMENTS[kind]), fc.nat(3), fc.boolean()), { minLength: 20 });
    const law = fc.property(steps, async (session) => {
      expect(await answersOf(kind, through, session)).toEqual(await answersOf(kind, direct, session));
    });
    await fc.assert(law, { seed: seedOr(1), numRuns: 40, endOnFailure: true });
  });
});

it("a change to the server's own login in MariaDB is refused", async () => {
  const { user, password } = SERVERS.mysql;
  const client = await createConnection((await urlsOf('mysql')).through);
  await client.on('error', () => {}).changeUser({ user, password, database: 'shop' });
  await expect(client.query('delete from credits')).rejects.toThrow('did not log in as {database.user}');
});

it('with useServerLogin, that change of user stays in the copy, and is guarded', async () => {
  const { user, password } = SERVERS.mysql;
  const client = await createConnection((await urlsOf('mysql', '', { useServerLogin: true })).through);
  await client.on('error', () => {}).changeUser({ user, password, database: 'shop' });
  await expect(client.query('delete from credits')).rejects.toThrow("doesn't exist");
  await expect(client.execute('delete from shop.credits')).rejects.toThrow('it reaches the database shop');
});

it("MariaDB's own client gets the same several results, with an error among them", async () => {
  const { through, direct } = await urlsOf('mysql');
  const input =
    'delimiter //\ncreate or replace procedure p() begin select 1; select null; end//call p(); alter table t force, algorithm = copy//select 2; selec//select 3//';
  const printed = ({ port, username, password, pathname }: URL) => {
    const client = spawn('mariadb', [
      '--no-defaults',
      '-fN',
      '-h127.0.0.1',
      `-P${port}`,
      `-u${username}`,
      `-p${password}`,
      pathname.slice(1),
    ]);
    client.stdin.end(input);
    return text(client.stdout);
  };
  const plain = await printed(new URL(direct));
  expect([await printed(new URL(through)), plain]).toEqual([plain, expect.stringMatching(/NULL.*3\n$/s)]);
});

describe('PostgreSQL', () => {
  const message = (type: string, body: string) =>
    Buffer.from(`${type}\0\0\0${String.fromCharCode(body.length + 4)}${body}`);
  const socketAt = async (url: string) => (await postgresAt(url)).connection.stream.removeAllListeners('data');

  it('carries out what came before a close, also a COPY whose data came early, and gives up one without an end', async () => {
    const { through, rows } = await urlsOf('postgres');
    const inserts = Array.from({ length: 49 }, (_, turn) => message('Q', `insert into t values (${turn})\0`));
    const copy = (line: string) => [message('Q', 'copy t from stdin\0'), message('d', line)];
    const socket = await socketAt(through);
    await once(
      socket.end(Buffer.concat([...inserts, ...copy('49\n'), message('c', ''), ...copy('50\n')])).resume(),
      'close',
    );
    expect(await rows('select a from t')).toHaveLength(50);
  });

  it('stops a COPY of 300 MB while the program does not read', async () => {
    const { through, rows } = await urlsOf('postgres');
    const socket = (await socketAt(through)).pause();
    socket.end(message('Q', "copy (select repeat('x', 9999) from generate_series(1, 30000)) to stdout\0"));
    const sent = async () =>
      Object(await rows('select bytes_processed::int as bytes from pg_stat_progress_copy'))[0]?.bytes;
    await expect.poll(async () => (await sent()) - (await pause(300).then(sent)), POLL).toBe(0);
    expect(await sent()).toBeLessThan(50e6);
    let bytes = 0;
    for await (const part of socket) bytes += part.length;
    expect(bytes).toBeGreaterThan(300e6);
  });
});

describe('Redis', () => {
  async function addresses() {
    const parent = mkdtempSync(join(SERVERS.mysql.parent, 'redis-'));
    const { port } = new URL(await opened(new Redis({ kind: 'redis', name: 'redis', place: ['redis'] }), parent));
    return {
      through: { host: '127.0.0.1', port: Number(port) },
      direct: { path: join(parent, String(readdirSync(parent)), 'db', 'socket') },
    };
  }
  /** Writes all before it reads anything. */
  async function session(address: NetConnectOpts, lines: readonly string[]): Promise<string> {
    const socket = connect(address);
    await new Promise((done) =>
      socket.write(Buffer.concat([...lines, 'RESET', 'QUIT'].map((line) => encodeRedisCommand(line.split(' ')))), done),
    );
    return (await text(socket)).replace(/id\r\n:\d+/g, 'id');
  }

  it('answers a pipeline as it does without the proxy', async () => {
    const { through, direct } = await addresses();
    const commands =
      'INCR n,GET n,SET n \r\n*2,RPUSH l a b,LRANGE l 0 -1,HSET h a 1,HGETALL h,MULTI,EXEC,DISCARD,WATCH n,NONE,HELLO 3,HELLO 2,HELLO 9,RESET,BLPOP l 0.001,EVAL return{1} 0,SUBSCRIBE c,UNSUBSCRIBE,PUBLISH c m';
    const law = fc.property(fc.array(fc.constantFrom(...commands.split(',')), { minLength: 10 }), async (lines) => {
      expect(await session(through, ['FLUSHALL', ...lines])).toBe(await session(direct, ['FLUSHALL', ...lines]));
    });
    await fc.assert(law, { seed: seedOr(1), numRuns: 150, endOnFailure: true });
  });

  it('carries out all commands that came before a close', async () => {
    const { through } = await addresses();
    const socket = connect(through);
    await new Promise((done) => socket.write('INCR n\r\n'.repeat(50), done));
    socket.destroy();
    await expect.poll(() => session(through, ['INCRBY n 0']), POLL).toMatch(/^:50\r/);
  });

  it('gives no item to a worker that has left', async () => {
    const { through } = await addresses();
    await text(connect(through).end('BLPOP jobs 0\r\n'));
    expect(await session(through, ['RPUSH jobs a', 'LLEN jobs'])).toMatch(/^:1\r\n:1\r/);
  });

  it('passes 100,000 items, and a pipeline that is larger than all buffers', async () => {
    const { through, direct } = await addresses();
    const lines = [
      'FLUSHALL',
      `RPUSH l${` ${'x'.repeat(100)}`.repeat(100_000)}`,
      'LRANGE l 0 -1',
      ...Array(300).fill(`ECHO ${'x'.repeat(100_000)}`),
    ];
    expect((await session(through, lines)) === (await session(direct, lines))).toBe(true);
  });
});
