/** A wallet in a JSON file, with its ledger. It is right unless one of its traits is among `WALLET_BUGS`. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CreateHooks, HookFields, Ledger } from '../../../index.ts';

type Hold = { state: string; account: string; amount: number; at: number; seconds: number };
type Books = { free: Record<string, number>; holds: Record<string, Hold> };

export const booksIn = (dataDir: string): Books =>
  existsSync(`${dataDir}/books`) ? JSON.parse(readFileSync(`${dataDir}/books`, 'utf8')) : { free: {}, holds: {} };

function change<Result>(dataDir: string, work: (books: Books) => Result): Result {
  const books = booksIn(dataDir);
  const result = work(books);
  writeFileSync(`${dataDir}/new`, JSON.stringify(books));
  renameSync(`${dataDir}/new`, `${dataDir}/books`);
  return result;
}

export const ledger = {
  open: ({ dataDir, account, funds }) => change(dataDir, ({ free }) => Object.assign(free, { [account]: funds })),
  balance: ({ dataDir, account }) => ({ free: booksIn(dataDir).free[account] ?? 0 }),
} satisfies Ledger;

export const wallet =
  (...traits: readonly string[]): CreateHooks =>
  ({ dataDir }) => {
    const is = (trait: string) => traits.includes(trait);
    const atomic =
      <const Answer>(hook: (books: Books, fields: HookFields) => Answer) =>
      (fields: HookFields) =>
        change(dataDir, (books) => hook(books, fields));
    const add = ({ free }: Books, account: string, amount: number) => {
      free[account] = (free[account] ?? 1_000_000) + amount;
      return free[account];
    };
    const giveBack = (books: Books, hold: Hold) => {
      hold.state = 'released';
      if (!is('gives nothing back')) add(books, hold.account, hold.amount * (is('gives back twice') ? 2 : 1));
    };
    const expire = (books: Books, afterSeconds?: number) => {
      for (const [key, hold] of Object.entries(books.holds)) {
        const age = (Date.now() - hold.at) / 1000;
        if (is('expiry keeps the money') && age > hold.seconds) hold.amount = 0;
        if (hold.state === 'held' && age > (afterSeconds ?? hold.seconds)) giveBack(books, hold);
        if (is(`purges ${hold.state}`) && age > 86_400) delete books.holds[key];
      }
    };
    const sweep = (afterSeconds?: number) => change(dataDir, (books) => expire(books, afterSeconds));
    const sweeper = setInterval(sweep, 600_000, is('sweeper') ? 300 : undefined);
    const closed = new AbortController();
    const sweepInLoop = async () => {
      while (await sleep(600_000, true, { signal: closed.signal }).catch(() => false)) sweep(300);
    };
    const purgeByTimer = (key: string, state: string) => {
      if (!is(`timer purges ${state}`)) return;
      const purge = () => change(dataDir, (books) => delete books.holds[key]);
      sleep(86_400_000, true, { signal: closed.signal }).then(purge, () => {});
    };
    if (is('sweeps at its start')) sweep(300);
    if (is('sleeping sweeper')) void sweepInLoop();
    return {
      reserve: atomic((books, { key, act, seconds }) => {
        const [account, amount] = is('stock') ? [act.sku, Number(act.quantity)] : [act.account, Number(act.amount)];
        if (is('rounds down to minutes')) expire(books);
        if (is('lazy expiry')) expire(books, 3600);
        if (books.holds[key]) return books.holds[key].state === 'released' ? 'refused' : 'done';
        if (typeof account !== 'string' || (is('limit') && amount > 5_000)) return 'refused';
        if (add(books, account, 0) < amount && !is('overdraws')) return 'refused';
        add(books, account, -amount);
        const asked = is('rounds down to minutes') ? seconds - (seconds % 60) : seconds;
        const life = is('drops whole days') ? asked % 86_400 : Math.min(asked, is('limit') ? 7200 : asked);
        books.holds[key] = { state: 'held', account, amount, at: Date.now(), seconds: life };
        return 'done';
      }),
      post: atomic((books, { key }) => {
        const hold = books.holds[key];
        if (hold?.state !== 'held') return hold?.state === 'posted' ? 'done' : 'refused';
        hold.state = 'posted';
        purgeByTimer(key, 'posted');
        if (is('fee')) add(books, hold.account, -30);
        return 'done';
      }),
      release: atomic((books, { key }) => {
        books.holds[key] ??= { state: 'released', account: '', amount: 0, at: Date.now(), seconds: 0 };
        if (books.holds[key].state === 'held') giveBack(books, books.holds[key]);
        purgeByTimer(key, 'released');
        return 'done';
      }),
      lookup({ key }) {
        const listed = Object.entries(booksIn(dataDir).holds).slice(is('reads one page') ? -100 : 0);
        return listed.some(([each, { state }]) => each === key && state === 'posted') ? 'done' : 'absent';
      },
      close() {
        clearInterval(sweeper);
        closed.abort();
      },
    };
  };

/** Hooks that take the funds and pay in one call. */
export const postOnly =
  (create: CreateHooks): CreateHooks =>
  async (setting) => {
    const { reserve, release: _, ...hooks } = Object(await create(setting));
    const post = async (fields: HookFields) =>
      (await reserve({ ...fields, seconds: 60 })) === 'done' ? hooks.post(fields) : 'refused';
    return { ...hooks, post };
  };
