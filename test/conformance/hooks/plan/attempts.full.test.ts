/** Where the attempts go on a real database, and how one of them is repeated. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { type ConformanceOptions, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn, factsIn, PROGRAMS } from '../run.ts';

const FILE = join(PROGRAMS, 'swept-wallet.mjs');
const { SCHEMA } = await import(FILE);
const OUTSIDE = 'an expired hold is paid outside its transaction';

afterEach(() => vi.unstubAllEnvs());

async function query(url: string | undefined, sql: string, values?: unknown[]) {
  const client = new pg.Client(url).on('error', () => {});
  await client.connect();
  return client.query(sql, values).finally(() => client.end());
}

const books = {
  kind: 'postgres',
  setup: ({ databaseUrl }: { databaseUrl: string }) => query(databaseUrl, SCHEMA),
} as const;
const ledger: Ledger = {
  open: async ({ databaseUrl, account, funds }) =>
    void (await query(databaseUrl, 'INSERT INTO accounts VALUES ($1, $2)', [account, funds])),
  balance: async ({ databaseUrl, account }) =>
    (await query(databaseUrl, 'SELECT free, held, paid FROM accounts WHERE name = $1', [account])).rows[0],
};

function tested(bug: string, cases: readonly string[], options: ConformanceOptions = {}) {
  vi.stubEnv('BUG', bug);
  return runConformance('hooks', `hooks:module:${FILE}`, {
    ledger,
    database: { books },
    replicas: 1,
    cases,
    ...options,
  });
}

test('a wallet that takes the funds of an expired hold anew passes', KNOWN, async () => {
  const { ok, text } = await tested('none', ['hooks-time']);
  expect(ok, text).toBe(true);
});

test('a wrong sweep fails, although twenty statements of housekeeping come before it', KNOWN, async () => {
  const { exitCode, result, text } = await tested('the sweep does not look again', ['hooks-time']);
  expect([exitCode, result.cases[0]?.failedAttempt], text).toEqual([
    1,
    expect.stringMatching(/^hooks-time\.timed-job\./),
  ]);
});

test('the sweep of a hold that a post has left is taken for no job of that post', KNOWN, async () => {
  const { result, text } = await tested('post swallows an error', ['hooks-post-statements']);
  expect(blamedIn(result), text).toEqual(['post hooks/wrong-balance']);
  expect(factsIn(result), text).not.toHaveProperty('job');
  expect(text).toMatch(/^> .*UPDATE holds/m);
});

test(
  'a post that is wrong only for an expired hold fails there, and its attempt is the regression test',
  KNOWN,
  async () => {
    const { result, text } = await tested(OUTSIDE, ['hooks-post-statements', 'hooks-time']);
    expect(
      result.cases.map(({ verdict }) => verdict.verdict),
      text,
    ).toEqual(['passed', 'failed']);
    const name = result.cases[1]?.failedAttempt ?? '';
    expect(name).toMatch(/^hooks-time\.expired\./);
    expect(text).toContain(`cases: ['${name}']`);

    const again = await tested(OUTSIDE, [name]);
    expect(again.result.cases, again.text).toMatchObject([{ id: name, attempts: 1, failedAttempt: name }]);
    expect(blamedIn(again.result)).toEqual(blamedIn(result));
    const repaired = await tested('none', [name]);
    expect([repaired.ok, repaired.result.cases[0]?.attempts], repaired.text).toEqual([true, 1]);
  },
);

describe('the name of an attempt', () => {
  test('that no longer exists runs the whole case, and the report says so', async () => {
    const { ok, result, text } = await tested('none', ['hooks-lookup-statements.posted.connection-cut.000000']);
    expect([ok, result.remarks?.map(({ id }) => id)], text).toEqual([true, ['attempt-not-found']]);
    expect(result.cases[0]?.attempts).toBeGreaterThan(5);
  });

  test.each(['hooks-plain.held', 'hooks-none.held.rival-copy.000000'])('is not %s', (name) =>
    expect(tested('none', [name])).rejects.toThrow(/no such case/),
  );
});

test('a rival that ends while the ledger is read is not taken for a job', KNOWN, async () => {
  let leadMs = 0;
  const balance: Ledger['balance'] = async ({ databaseUrl, dataDir, account }) => {
    writeFileSync(join(dataDir, 'read'), String(account));
    const sql = 'SELECT free, held, paid, now() FROM accounts, pg_sleep(0.05) WHERE name = $1';
    const { now, ...sums } = (await query(databaseUrl, sql, [account])).rows[0];
    leadMs = Math.max(leadMs, now - Date.now());
    return sums;
  };
  const options = { ledger: { ...ledger, balance }, database: { books, cache: { kind: 'redis' } } } as const;
  const { ok, text } = await tested('none', ['hooks-reserve-statements'], options);
  expect([ok, leadMs < 3_600_000], text).toEqual([true, true]);
});

test('a failed setup shows its error line, and the log of the case has all its output', async () => {
  const setup = `node -e "console.log('migrating'); throw Object.assign(new Error('no table accounts'), { hint: 'x'.repeat(500) })"`;
  const { exitCode, text, logs } = await tested('none', ['hooks-plain'], { database: { books: { ...books, setup } } });
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([
    3,
    expect.stringContaining('code 1: Error: no table accounts'),
  ]);
  expect(logs[0]?.log).toMatch(/migrating.*hint: 'x{500}'/s);
});
