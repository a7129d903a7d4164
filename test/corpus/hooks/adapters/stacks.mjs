// The hooks and the options of each stack, as the vendor's tutorial sets them up.
import { join } from 'node:path';
import { Redis } from 'ioredis';
import Database from 'libsql';
import pg from 'pg';
import { bodyOf, clientOf } from './client.mjs';
import { httpHooks } from './http.mjs';
import { redisHooks } from './redis.mjs';
import { SCHEMA, tableHooks } from './table.mjs';

const provider = { run: `node "${join(import.meta.dirname, 'service.mjs')}"` };
const serviceLedger = {
  async open({ providerUrl, account, funds }) {
    bodyOf(await clientOf(providerUrl)('PUT', `/accounts/${account}`, { funds }));
  },
  balance: async ({ providerUrl, account }) => bodyOf(await clientOf(providerUrl)('GET', `/accounts/${account}`)),
};

function firstRow(dataDir, sql, ...values) {
  const db = new Database(join(dataDir, 'ledger.db'));
  try {
    db.exec('PRAGMA busy_timeout = 5000');
    return db.prepare(sql).all(values)[0];
  } finally {
    db.close();
  }
}
const BALANCE = `SELECT available AS free,
  (SELECT sum(amount) FROM holds WHERE account = name AND state = 'held') AS held,
  (SELECT sum(amount) FROM holds WHERE account = name AND state = 'posted') AS paid
  FROM accounts WHERE name = ?`;
const sqliteLedger = {
  open: ({ dataDir, account, funds }) => firstRow(dataDir, 'INSERT INTO accounts VALUES (?, ?)', account, funds),
  balance: ({ dataDir, account }) => firstRow(dataDir, BALANCE, account),
};

function withRedis(url, work) {
  const redis = new Redis(url);
  return work(redis).finally(() => redis.disconnect());
}
const redisLedger = {
  async open({ databaseUrl, account, funds }) {
    await withRedis(databaseUrl, (redis) => redis.hset(`account:${account}`, { free: funds, held: 0, paid: 0 }));
  },
  balance: ({ databaseUrl, account }) => withRedis(databaseUrl, (redis) => redis.hgetall(`account:${account}`)),
};

export function migrate({ databaseUrl }) {
  const pool = new pg.Pool({ connectionString: databaseUrl });
  return pool.query(SCHEMA).finally(() => pool.end());
}

/** `name` is a key of plan.json. Only the stack `table` uses `database`. */
export function setUp(name, database) {
  const [stack, variant] = name.split('/');
  return {
    http: { hooks: httpHooks(variant), ledger: serviceLedger, provider },
    table: { hooks: tableHooks(variant), ledger: serviceLedger, provider, database },
    python: { hooks: `hooks:python3 "${join(import.meta.dirname, 'hooks.py')}" ${variant}`, ledger: sqliteLedger },
    redis: { hooks: redisHooks(variant), ledger: redisLedger, database: { kind: 'redis' } },
  }[stack];
}
