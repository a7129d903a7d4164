import { describeConformance, type Ledger } from 'composite-finality';
import { eq } from 'drizzle-orm';
import { drizzle } from 'drizzle-orm/node-postgres';
import { afterAll, beforeAll, describe, it } from 'vitest';
import { createHooks } from './hooks.js';
import { accounts, MIGRATION } from './schema.js';

const database = process.env.DATABASE_URL ?? '';
const books = drizzle(database);
beforeAll(async () => void (await books.execute(MIGRATION)));
afterAll(() => books.$client.end());

const ledger: Ledger = {
  open: ({ account, funds }) => books.insert(accounts).values({ name: account, available: funds }),
  async balance({ account }) {
    const [balance] = await books.select({ free: accounts.available }).from(accounts).where(eq(accounts.name, account));
    return balance;
  },
};

const options = { describe, it, database, ledger, store: true, acceptWarnings: ['clock-not-moved:store'] };
const cases = ['hooks-restarts', 'hooks-time'];
const furtherCases = ['hooks-reserve-statements', 'hooks-reverse'];
describeConformance('hooks', createHooks, { ...options, cases: [...cases, ...furtherCases], runs: 24 });
describeConformance('hooks', 'hooks:module:src/hooks.ts', { ...options, name: 'module', cases });
