/** An effects file with PostgreSQL and Redis, which both get faults and the clock. */
import { expect, test } from 'vitest';
import { blamedIn, testFile } from '../run.ts';

const fileWith = (TTL = '') => ({
  version: 3,
  services: {
    hooks: { run: 'stdio:node over-stdio.mjs ./two-stores.mjs', env: { TTL } },
    db: { kind: 'postgres', env: 'DATABASE_URL', setup: 'node postgres-command.mjs setup' },
    cache: { kind: 'redis', env: 'REDIS_URL', password: 'hunter2' },
  },
  ledger: {
    open: { sql: "insert into accounts values ('{account}', {funds})" },
    balance: { sql: "select available as free from accounts where name = '{account}'" },
  },
});

test('right hooks pass', async () => {
  const { text, result } = await testFile(fileWith(), { cases: ['hooks-post-statements', 'hooks-time'] });
  expect(text).toContain('held: 2 passed');
  expect(result.unseen.join()).not.toMatch(/stood still|not moved|option `database`/);
});

test('a TTL of 15 minutes fails', async () => {
  const run = await testFile(fileWith('900'), { cases: ['hooks-time'] });
  expect(blamedIn(run.result), run.text).toEqual(['post hooks/hold-not-posted']);
  expect(JSON.stringify(run)).not.toContain('hunter2');
});

test('the ledger of a file states its scale', async () => {
  const file = fileWith();
  const open = { sql: "insert into accounts values ('{account}', least({funds}, 50))" };
  const withLedger = (scale: object) => ({ ...file, ledger: { ...file.ledger, open, ...scale } });
  const cases = ['hooks-plain'];
  expect((await testFile(withLedger({ maxFunds: 50 }), { cases })).text).toContain('held: 1 passed');
  expect((await testFile(withLedger({}), { cases })).text).toContain('`ledger.maxFunds`');
});
