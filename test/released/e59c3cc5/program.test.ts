/** The exports that e59c3cc5 added: the types of a ledger and of a database. stored.full.test.ts runs a program with a database. */
import { expect, it } from 'vitest';
import {
  type BooksSetting,
  type CreateHooks,
  type Ledger,
  type LedgerBalance,
  runConformance,
  type StartedDatabase,
} from '../../../index.ts';

type Order = { account: string; amount: number };

const free = new Map<string, number>();
const states = new Map<string, string>();
const add = (account: string, amount: number) => free.set(account, (free.get(account) ?? 0) + amount);

const ledger: Ledger = {
  open: ({ account, funds }) => void add(account, funds),
  balance: ({ account }): LedgerBalance => ({ free: free.get(account) ?? 0 }),
};

const neverRefunds: CreateHooks<Order> = () => ({
  reserve({ key, act }) {
    if (states.has(key)) return states.get(key) === 'released' ? 'refused' : 'done';
    states.set(key, 'held');
    add(act.account, -act.amount);
    return 'done';
  },
  post: ({ key }) => states.set(key, 'posted') && 'done',
  release: ({ key }) => states.set(key, 'released') && 'done',
  lookup: ({ key }) => (states.get(key) === 'posted' ? 'done' : 'absent'),
});

it('finds by the ledger that a release gives nothing back', async () => {
  const always = ({ dataDir }: BooksSetting) => dataDir !== '';
  const { exitCode, text } = await runConformance('hooks', neverRefunds, { ledger, always, cases: ['hooks-plain'] });
  expect([exitCode, text]).toEqual([1, expect.stringContaining('HOOK-RELEASE')]);
});

it('refuses a database for a role that has none', async () => {
  const database: StartedDatabase = { kind: 'mysql', setup: './migrate' };
  await expect(runConformance('sink', 'builtin:reference', { database })).rejects.toThrow('database');
});
