/** The values of real statements reach a report through each wire, and secrets do not. All these hooks debit 7 too much. */
import { Redis } from 'ioredis';
import mysql from 'mysql2/promise';
import pg from 'pg';
import { expect, test, vi } from 'vitest';
import type { CreateHooks } from '../../../../conformance/kit/hooks/instance.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';

const [IN_LITERAL, IN_PARAMETER, KNOWN_SECRET] = ['literal-of-vendor', 'parameter-of-vendor', 'value-of-variable'];
const [IN_TEXT_COLUMN, OF_SECRET_NAME] = ['4155550142', '483920'];
const SCHEMA = `CREATE TABLE accounts (name varchar(40), free bigint, a text, b text, c text, rate decimal(9, 2),
  contact varchar(12) DEFAULT '${IN_TEXT_COLUMN}', pin int DEFAULT ${OF_SECRET_NAME})`;

interface Client {
  open(account: string, funds: number): Promise<unknown>;
  debit(account: string, amount: number): Promise<unknown>;
  free(account: string): Promise<number>;
  close(): Promise<unknown>;
}

type Query = (sql: string, values: (string | number)[]) => Promise<readonly { readonly free?: unknown }[]>;

const onSql = (query: Query, close: Client['close']): Client => ({
  open: (account, funds) => query('INSERT INTO accounts (name, free, rate) VALUES (?, ?, 10.5)', [account, funds]),
  debit: (account, amount) =>
    query(`UPDATE accounts SET free = free - ?, a = '${IN_LITERAL}', b = ?, c = ? WHERE name = ?`, [
      amount,
      IN_PARAMETER,
      KNOWN_SECRET,
      account,
    ]),
  free: async (account) => Number((await query('SELECT * FROM accounts WHERE name = ?', [account]))[0]?.free),
  close,
});

function onPostgres(connectionString: string, binary: boolean): Client {
  const pool = new pg.Pool({ connectionString, ...{ binary } });
  const numbered = (sql: string): string => sql.split('?').reduce((text, part, index) => `${text}$${index}${part}`);
  return onSql(
    async (sql, values) => (await pool.query(numbered(sql), values)).rows,
    () => pool.end(),
  );
}

function onMysql(uri: string, method: 'query' | 'execute'): Client {
  const pool = mysql.createPool({ uri });
  const query: Query = async (sql, values) =>
    (await (method === 'query' ? pool.query(sql, values) : pool.execute(sql, values)))[0] as never;
  return onSql(query, () => pool.end());
}

function onRedis(url: string): Client {
  const redis = new Redis(url);
  return {
    open: (account, funds) => redis.hset(`account:${account}`, 'free', funds),
    async debit(account, amount) {
      await redis.set(`note:${account}`, IN_PARAMETER);
      await redis.hset(`card:${account}`, 'pin', OF_SECRET_NAME);
      await redis.hget(`card:${account}`, 'pin');
      await redis.hincrby(`account:${account}`, 'free', -amount);
    },
    free: async (account) => Number(await redis.hget(`account:${account}`, 'free')),
    close: () => redis.quit(),
  };
}

async function reportOn(kind: 'postgres' | 'mysql' | 'redis', connect: (url: string) => Client, verbose = false) {
  vi.stubEnv('SHOP_API_TOKEN', KNOWN_SECRET);
  const using = <Result>(url: string, work: (client: Client) => Promise<Result>): Promise<Result> => {
    const client = connect(url);
    return work(client).finally(client.close);
  };
  const createHooks: CreateHooks = ({ databaseUrl = '' }) => {
    const client = connect(databaseUrl);
    const paid = new Set<string>();
    return {
      async post({ key, act }) {
        await client.debit(String(act.account), Number(act.amount) + 7);
        await client.free(String(act.account));
        paid.add(key);
        return 'done';
      },
      lookup: ({ key }) => (paid.has(key) ? 'done' : 'absent'),
      close: client.close,
    };
  };
  async function setup({ databaseUrl }: { readonly databaseUrl: string }): Promise<void> {
    const pool = kind === 'mysql' ? mysql.createPool(databaseUrl) : new pg.Pool({ connectionString: databaseUrl });
    await (pool as pg.Pool).query(SCHEMA).finally(() => pool.end());
  }
  const { text, result } = await runConformance('hooks', createHooks, {
    database: kind === 'redis' ? { kind } : { kind, setup },
    ledger: {
      open: ({ databaseUrl, account, funds }) => using(databaseUrl, async (it) => void (await it.open(account, funds))),
      balance: async ({ databaseUrl, account }) => {
        const free = await using(databaseUrl, (it) => it.free(String(account)));
        return { free, held: 0, paid: 1_000_000 - free };
      },
    },
    cases: ['hooks-plain'],
    verbose,
  }).finally(() => vi.unstubAllEnvs());
  return { text: text.replace(/\s+/g, ' '), everything: text + JSON.stringify(result) };
}

test.each([
  ['PostgreSQL, as text', 'postgres', (url: string) => onPostgres(url, false)],
  ['PostgreSQL, with binary rows', 'postgres', (url: string) => onPostgres(url, true)],
  ['MySQL, as text', 'mysql', (url: string) => onMysql(url, 'query')],
  ['MySQL, prepared', 'mysql', (url: string) => onMysql(url, 'execute')],
] as const)('%s: a report has the numbers and the names, and no other value', async (_, kind, connect) => {
  const { text, everything } = await reportOn(kind, connect);
  expect(text).toMatch(
    /> \d+ post\(key-\d\) (\S+ )?UPDATE accounts SET free = free - 19\d\d, a = \?, b = \?, c = \? WHERE/,
  );
  expect(text).toMatch(/WHERE name = 'account-\d' → name 'account-\d', free 9980\d\d, rate 10\.50/);
  for (const secret of [IN_LITERAL, IN_PARAMETER, KNOWN_SECRET, IN_TEXT_COLUMN, OF_SECRET_NAME])
    expect(everything).not.toContain(secret);
});

test('verbose shows the other values, but no secret of the environment', async () => {
  const { text, everything } = await reportOn('postgres', (url) => onPostgres(url, false), true);
  expect(text).toContain(`a = '${IN_LITERAL}', b = '${IN_PARAMETER}', c = '***'`);
  expect(everything).not.toContain(KNOWN_SECRET);
});

test('Redis: a report has the commands with their numbers and names', async () => {
  const { text, everything } = await reportOn('redis', onRedis);
  expect(text).toMatch(/> \d+ post\(key-\d\) (\S+ )?HINCRBY '…account-\d…' free -19\d\d → 9980\d\d/);
  for (const secret of [IN_PARAMETER, OF_SECRET_NAME]) expect(everything).not.toContain(secret);
});
