/** Two guides show the report on `examples/wallet` as a test runner prints it. */
import { join } from 'node:path';
import pg from 'pg';
import { expect, onTestFinished, test } from 'vitest';
import { SCHEMA } from '../../examples/wallet/wallet.ts';
import { describeConformance, type Ledger, type StartedDatabase } from '../../index.ts';
import { blocksOf, missingFrom } from '../page-commands.ts';

const sumOf = (state: string): string => `(SELECT sum(amount) FROM holds WHERE account = $1 AND state = '${state}')`;
const BALANCE = `SELECT available AS free, ${sumOf('held')} AS held, ${sumOf('posted')} AS paid FROM accounts WHERE name = $1`;

async function failureOfWallet(): Promise<Error> {
  let books: pg.Pool;
  const database: StartedDatabase = {
    kind: 'postgres',
    setup({ databaseUrl }) {
      books = new pg.Pool({ connectionString: databaseUrl });
      onTestFinished(() => books.end());
      return books.query(SCHEMA);
    },
  };
  const ledger: Ledger = {
    open: ({ account, funds }) => books.query('INSERT INTO accounts VALUES ($1, $2)', [account, funds]),
    balance: async ({ account }) => (await books.query(BALANCE, [account])).rows[0],
  };
  const bodies: (() => Promise<void>)[] = [];
  describeConformance('hooks', 'hooks:module:wallet.ts', {
    describe: (_, body) => body(),
    it: (_, body) => bodies.push(body),
    database,
    ledger,
    cases: ['hooks-reserve-statements'],
  });
  return (await bodies[0]?.().catch((error: Error) => error)) ?? expect.unreachable('the wallet has passed');
}

test('the pages show its report, whose location is the line of the lost update', { timeout: 180_000 }, async () => {
  const home = process.cwd();
  process.chdir(join(home, 'examples/wallet'));
  onTestFinished(() => process.chdir(home));
  const { message, stack } = await failureOfWallet();
  const output = `Error: ${message}`;
  for (const page of ['docs/guides/failed.md', 'docs/guides/your-store.md']) {
    const block = blocksOf(page).find(({ text }) => text.includes('wallet.ts:'));
    expect(missingFrom({ output, shown: block?.text ?? 'no block' }), `${page}\n${output}`).toEqual([]);
  }
  expect(stack).toMatch(/\n {4}at \S+wallet\.ts:40:\d+$/);
});
