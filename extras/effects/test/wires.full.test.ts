/** What the wires take for a statement, against real servers: pipelines, batches, and several statements in one query. */
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import pg from 'pg';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { DatabaseKind } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { HarnessConnection, Statement } from '../../../conformance/harness/stores/engine.ts';
import { DatabaseServer } from '../../../conformance/harness/stores/server.ts';

type Deal = (statement: Statement, link: HarnessConnection) => Promise<unknown>;

/** Each call of the result gives a port that leads to a new database with the table `t`. */
function ports(kind: DatabaseKind) {
  const folder = mkdtempSync(join(tmpdir(), 'wires-test-'));
  const server = new DatabaseServer({ kind }, folder);
  beforeAll(() => server.account());
  afterAll(() => server.close().then(() => rmSync(folder, { recursive: true, force: true })));
  return async (deal: Deal = (statement) => statement.send(true)) => {
    const [account, database] = [await server.account(), await server.copyOfFirst(async () => {})];
    const link = await server.engine.connect(account, database);
    await link.rows('create table t (a int)');
    const [seen, sockets] = [[] as string[], [] as Socket[]];
    const listener = createServer((near) => {
      const far = connect(account.address);
      sockets.push(...[near, far].map((socket) => socket.on('error', () => {})));
      const noted = (statement: Statement) => {
        seen.push(`${statement.isInTransaction ? 'in' : 'out'}: ${statement.text}`);
        return deal(statement, link);
      };
      server.engine.pass({ near, far, chooseDatabase: () => database, onStatement: noted });
    });
    await once(listener.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(async () => {
      for (const socket of sockets) socket.destroy();
      listener.close();
      await link.close();
    });
    const { user, password } = account;
    const login = { host: '127.0.0.1', port: (listener.address() as AddressInfo).port, user, password };
    return { login, seen, link, sockets };
  };
}

const countIn = async (link: HarnessConnection): Promise<number> => (await link.rows('select a from t')).length;
const INSERT = 'insert into t values (1)';

describe('PostgreSQL', () => {
  const opened = ports('postgres');
  async function connected(deal?: Deal) {
    const { login, ...rest } = await opened(deal);
    const client = new pg.Client(login).on('error', () => {});
    await client.connect();
    const { connection } = client;
    /** Sends the statements without waiting, and a Flush for `flush`. Gives the tags and the codes of errors that come back. */
    const pipeline = async (...steps: readonly string[]) => {
      const answers: string[] = [];
      connection.removeAllListeners('commandComplete').on('commandComplete', ({ text }) => answers.push(text));
      connection.removeAllListeners('errorMessage').on('errorMessage', ({ code }) => answers.push(code));
      connection.removeAllListeners('parseComplete');
      for (const text of steps) {
        if (text === 'flush') connection.flush();
        else {
          connection.parse({ name: '', text, types: [] }, true);
          connection.bind({}, true);
          connection.execute({}, true);
        }
      }
      connection.sync();
      await once(connection, 'readyForQuery');
      return answers;
    };
    return { client, pipeline, login, ...rest };
  }

  it('a statement that a Flush follows is seen, and so is the commit at its Sync', async () => {
    const { pipeline, seen, link } = await connected();
    expect(await pipeline(INSERT, 'flush')).toEqual(['INSERT 0 1']);
    expect([seen, await countIn(link)]).toEqual([[`in: ${INSERT}`, 'in: commit of the pipeline'], 1]);
  });

  it('each statement of a pipeline is one, and a block needs no further commit', async () => {
    const { pipeline, seen } = await connected();
    expect(await pipeline('begin', INSERT, 'commit', INSERT)).toEqual(['BEGIN', 'INSERT 0 1', 'COMMIT', 'INSERT 0 1']);
    expect(seen).toEqual(['in: begin', `in: ${INSERT}`, 'in: commit', `out: ${INSERT}`]);
  });

  it.each(['delete from t where a = 2', 'commit of the pipeline'])('a conflict at %s fails it all', async (at) => {
    const { pipeline, link } = await connected(async (statement) =>
      statement.text === at ? statement.conflict?.(at.startsWith('commit')) : statement.send(true),
    );
    const answers = await pipeline(INSERT, 'delete from t where a = 2', INSERT, 'flush', INSERT);
    expect([answers.at(-1), await countIn(link)]).toEqual(['40001', 0]);
    expect([await pipeline(INSERT), await countIn(link)]).toEqual([['INSERT 0 1'], 1]);
  });

  it.each([[undefined], [[1]]])('a statement with the values %j can be held before its commit', async (values) => {
    const counts: number[] = [];
    let latestSend: Promise<unknown> = Promise.resolve();
    const { client, link } = await connected((statement, own) => {
      latestSend = statement.send(true, async () => void counts.push(await countIn(own)));
      return latestSend;
    });
    const { rows } = await client.query(`insert into t values (${values ? '$1' : 1}) returning a`, values);
    await expect(client.query(`insert into t values (${values ? '$1' : 1} / 0)`, values)).rejects.toThrow('by zero');
    /** The client rejects at the error, which may come before the end of the response, and so before the second count. */
    await latestSend;
    expect([rows, counts, await countIn(link)]).toEqual([[{ a: 1 }], [0, 1], 1]);
  });

  it('a request to cancel waits for a statement that is held', async () => {
    const { client, login } = await connected(async (statement) => {
      const { processID, secretKey } = Object(client);
      const request = Buffer.alloc(16);
      for (const [turn, word] of [16, 80877102, processID, secretKey].entries()) request.writeInt32BE(word, 4 * turn);
      connect(login).write(request);
      await pause(200);
      return statement.send(true);
    });
    await expect(client.query('select pg_sleep(20)')).rejects.toMatchObject({ code: '57014' });
  });
});

describe('MariaDB', () => {
  const opened = ports('mysql');

  it.each(['begin; select 1; commit', 'select 1; begin'])(
    'knows whether a transaction is open after %s',
    async (sql) => {
      const { login, seen } = await opened();
      const connection = await createConnection({ ...login, multipleStatements: true });
      const [results] = await connection.on('error', () => {}).query(sql);
      await connection.query(INSERT);
      expect(results).toHaveLength(sql.split(';').length);
      expect(seen.at(-1)).toBe(`${sql.endsWith('begin') ? 'in' : 'out'}: ${INSERT}`);
    },
  );

  it('a statement that ends the open transaction is its commit', async () => {
    const { login, seen } = await opened();
    const connection = (await createConnection(login)).on('error', () => {});
    for (const sql of ['set autocommit = 0', INSERT, 'set autocommit = 1', 'set autocommit = 1'])
      await connection.query(sql);
    expect(seen.slice(1)).toEqual([`in: ${INSERT}`, 'in: commit by set autocommit = 1', 'out: set autocommit = 1']);
  });

  it('a batch is a statement', async () => {
    const { login, seen, sockets } = await opened();
    const connection = await createConnection(login);
    await connection.on('error', () => {}).prepare(INSERT);
    /** mysql2 has no batches. These are the head of one for the statement that was prepared last. */
    sockets[0]?.emit('data', Buffer.from([7, 0, 0, 0, 0xfa, 0xff, 0xff, 0xff, 0xff, 0, 0]));
    await expect.poll(() => seen).toEqual([`out: ${INSERT}`]);
  });
});
