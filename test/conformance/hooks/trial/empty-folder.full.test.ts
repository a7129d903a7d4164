/** Hooks with one file for each account, whose lookup throws for an account that has no file. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type CreateHooks, type Ledger, runConformance } from '../../../../index.ts';
import { KNOWN } from '../../../known.ts';
import { blamedIn, inFolder } from '../run.ts';

type Books = { free: number; held: number; paid: number; keys: Record<string, string> };
type Act = { account: string; amount: number };

const read = (folder: string, account: string): Books => JSON.parse(readFileSync(`${folder}/${account}`, 'utf8'));
const write = (folder: string, account: string, books: Books) =>
  writeFileSync(`${folder}/${account}`, JSON.stringify(books));

const ledgerIn = (folder?: string): Ledger => ({
  open: ({ dataDir, account, funds }) => write(folder ?? dataDir, account, { free: funds, held: 0, paid: 0, keys: {} }),
  balance: ({ dataDir, account }) => read(folder ?? dataDir, account),
});

const hooksWith =
  (hasTimer: boolean, folder?: string): CreateHooks<Act> =>
  ({ dataDir }) => {
    const timers: NodeJS.Timeout[] = [];
    function move({ key, act }: { key: string; act: Act }, from: 'free' | 'held', to: 'free' | 'held' | 'paid') {
      const books = read(folder ?? dataDir, act.account);
      if (books.keys[key] === (from === 'free' ? undefined : from) && books[from] >= act.amount) {
        books[from] -= act.amount;
        books[to] += act.amount;
        books.keys[key] = to;
      }
      if (to !== 'paid') books.keys[key] ??= 'free';
      write(folder ?? dataDir, act.account, books);
      return books.keys[key];
    }
    return {
      reserve(order) {
        if (hasTimer) timers.push(setTimeout(() => move(order, 'held', 'free'), 300_000));
        return move(order, 'free', 'held') === 'free' ? 'refused' : 'done';
      },
      post: (order) => (move(order, 'held', 'paid') === 'paid' ? 'done' : 'refused'),
      release: (order) => (move(order, 'held', 'free') ? 'done' : 'unknown'),
      lookup: ({ key, act }) => (read(folder ?? dataDir, act.account).keys[key] === 'paid' ? 'done' : 'absent'),
      close: () => timers.forEach(clearTimeout),
    };
  };

const inTime = (hooks: CreateHooks<Act>, ledger: Ledger) =>
  runConformance('hooks', hooks, { ledger, cases: ['hooks-time'], verbose: true });

test('a release on a timeout fails, and the hooks pass without it', KNOWN, async () => {
  const { result, text } = await inTime(hooksWith(true), ledgerIn());
  expect(blamedIn(result), text).toEqual(['reserve hooks/hold-ends-early']);
  expect(text).toMatch(/> \d+ +the clock moves on by 60 minutes. A hold of 3659 s has 45 s left/);
  expect((await inTime(hooksWith(false), ledgerIn())).text).toContain('held: 1 passed');
});

test('no time is skipped if such hooks keep their files elsewhere', async () => {
  const { text } = await inFolder((folder) => inTime(hooksWith(true, folder), ledgerIn(folder)));
  expect(text).toContain('the books are not in');
});

test('a lookup that stays unclear is not reported as books that are elsewhere', KNOWN, async () => {
  let first: string | undefined;
  const hooks: CreateHooks<Act> = async (setting) => {
    first ??= setting.dataDir;
    const right = await hooksWith(false)(setting);
    return setting.dataDir === first ? right : Object({ ...right, lookup: () => 'unknown' });
  };
  const text = (await inTime(hooks, ledgerIn())).text.replace(/\s+/g, ' ');
  expect(text).toContain('lookup gave no definite response in an empty `dataDir`');
  expect(text).not.toContain('the books are not in');
});
