/** The options `ledger` and `database` on MariaDB, with a login that may only read and write its own tables. */
import { join } from 'node:path';
import mysql from 'mysql2/promise';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { expectCaught, MYSQL_BUGS } from '../ledger-bugs.ts';
import { PROGRAMS } from '../run.ts';
import { ownServer } from './own-server.ts';

const { createHooks, SCHEMA } = await import(join(PROGRAMS, 'mysql-wallet.mjs'));
const vendors = ownServer('mysql');
const pools = new Map<string, mysql.Pool>();
let database: string;

async function resultAt(url: string, sql: string, ...values: unknown[]) {
  const pool = pools.get(url) ?? mysql.createPool(url);
  pools.set(url, pool);
  return Object((await pool.query(sql, values))[0]);
}

const ledger: Ledger = {
  open: async ({ databaseUrl, funds }) =>
    (await resultAt(databaseUrl, 'INSERT INTO accounts (free) VALUES (?)', funds)).insertId,
  balance: async ({ databaseUrl, account }) =>
    (await resultAt(databaseUrl, 'SELECT free FROM accounts WHERE id = ?', account))[0],
};

beforeAll(async () => {
  const [account, name] = [await vendors.server.account(), await vendors.server.emptyDatabase()];
  const admin = await vendors.server.engine.connect(account, name);
  const grant = `GRANT SELECT, INSERT, UPDATE ON ${name}.* TO shop@localhost IDENTIFIED BY 'p@ss/w0rd'`;
  for (const sql of [...SCHEMA, grant]) await admin.rows(sql);
  await admin.close();
  database = `mysql://shop:p%40ss%2Fw0rd@localhost/${name}?socketPath=${Object(account.address).path}`;
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(async () => {
  for (const pool of pools.values()) await pool.end();
  await vendors.end();
});

test('the right wallet passes, although its job and its server have different clocks', async () => {
  const { ok, text, result } = await runConformance('hooks', createHooks, {
    database,
    ledger,
    acceptWarnings: ['clock-not-moved:store'],
  });
  expect([ok, text], text).toEqual([true, expect.stringContaining('27 passed')]);
  expect(result.unseen).toContainEqual(expect.stringContaining('such as now(), which was not moved'));
  expect(text.replace(/\s+/g, ' ')).not.toContain('connected before the case began');
});

test.each(Object.entries(MYSQL_BUGS))('%s', (name, bug) => {
  vi.stubEnv('BUG', name);
  return expectCaught(bug, (cases) => runConformance('hooks', createHooks, { database, ledger, cases }));
});

/** Its balance may be seen to lag, and then a post finds the reservation first. So the reason is one of two. */
test('a commit that is not awaited gets its fault after the response', async () => {
  vi.stubEnv('BUG', 'commit-not-awaited');
  const { result } = await runConformance('hooks', createHooks, {
    database,
    ledger,
    cases: ['hooks-release-statements'],
  });
  expect(result.cases[0]?.failed).toEqual([
    { clause: 'HOOK-RELEASE', saw: expect.stringContaining('before "COMMIT"') },
  ]);
});

test('a server that the test starts moves with the hooks, and is back in real time afterwards', async () => {
  const aheadHours: number[] = [];
  const began = Date.now();
  const setup = async ({ databaseUrl = '' }) => {
    for (const sql of SCHEMA) await resultAt(databaseUrl, sql);
  };
  const always = async ({ databaseUrl = '' }) => {
    const [{ now }] = await resultAt(databaseUrl, 'SELECT unix_timestamp() AS now');
    /** Adding 0 turns -0 into 0. */
    aheadHours.push(Math.round((now - began / 1000) / 3600) + 0);
  };
  const options = { database: { kind: 'mysql', setup }, ledger, always, cases: ['hooks-time'], runs: 1 } as const;
  const { ok, text } = await runConformance('hooks', createHooks, options);
  expect(ok, text).toBe(true);
  const steps = aheadHours.filter((hours, at) => hours !== aheadHours[at - 1]);
  const whileMoved = steps.slice(0, -1);
  // The holds of an hour and a day come first. Each attempt on an expired hold then takes an hour or more, and the weeks follow.
  expect([whileMoved.slice(0, 3), steps.at(-1)]).toEqual([[0, 1, 26], 0]);
  expect(whileMoved).toEqual(whileMoved.toSorted((one, other) => one - other));
  expect(whileMoved.at(-1)).toBeGreaterThan(32 * 24);
});

test('money that is missing only in the first play of a case gets a warning', KNOWN, async () => {
  let errors = 0;
  const swallowingFirstError: CreateHooks = (setting) => {
    const hooks = createHooks(setting);
    const release = (call: object) =>
      hooks.release(call).catch((error: unknown) => (++errors === 1 ? 'done' : Promise.reject(error)));
    return { ...hooks, release };
  };
  const setup = async ({ databaseUrl = '' }) => {
    for (const sql of SCHEMA) await resultAt(databaseUrl, sql);
  };
  const options = { database: { kind: 'mysql', setup }, ledger, cases: ['hooks-release-statements'] } as const;
  const { exitCode, result, text } = await runConformance('hooks', swallowingFirstError, {
    ...options,
    failOnWarnings: true,
  });
  expect(result.remarks ?? [], text).toContainEqual(expect.objectContaining({ id: 'money-missing-once' }));
  expect(exitCode).toBe(2);
});
