/** A wallet in a JSON file, with its ledger. It is right unless one of its traits is among `WALLET_BUGS`. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CreateHooks, HookFields, Ledger } from '../../../index.ts';

type Hold = { state: string; account: string; amount: number; at: number; seconds: number; hasExpired?: true };
type Books = { free: Record<string, number>; holds: Record<string, Hold> };

const WEEK = 7 * 86_400;
const TOKEN_ISSUED_AT = Date.now();
/** With these traits, a hold ends after so many seconds at the latest. */
const LONGEST_LIFE: Record<string, number> = {
  limit: 7200,
  'expires after a day': 86_400,
  'expires after a week': WEEK,
  'expires after 30 days': 30 * 86_400,
  'accepts an hour too much': WEEK,
  'refuses more than a week': WEEK,
  'throws for more than a week': WEEK,
};

export const booksIn = (dataDir: string): Books =>
  existsSync(`${dataDir}/books`) ? JSON.parse(readFileSync(`${dataDir}/books`, 'utf8')) : { free: {}, holds: {} };

function change<Result>(dataDir: string, work: (books: Books) => Result): Result {
  const books = booksIn(dataDir);
  const result = work(books);
  writeFileSync(`${dataDir}/new`, JSON.stringify(books));
  renameSync(`${dataDir}/new`, `${dataDir}/books`);
  return result;
}

const hasOtherHold = ({ holds }: Books, key: string) =>
  Object.values(holds).some(({ account, state }) => state === 'held' && account === holds[key]?.account);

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
      (fields: HookFields) => {
        if (is('token for two weeks') && Date.now() > TOKEN_ISSUED_AT + 2 * WEEK * 1000)
          throw new Error('the token has expired');
        return change(dataDir, (books) => hook(books, fields));
      };
    const add = ({ free }: Books, account: string, amount: number) => {
      free[account] = (free[account] ?? 1_000_000) + amount;
      return free[account];
    };
    const giveBack = (books: Books, hold: Hold) => {
      hold.state = 'released';
      if (!is('gives nothing back')) add(books, hold.account, hold.amount * (is('gives back twice') ? 2 : 1));
    };
    const expire = (books: Books, afterSeconds?: number) => {
      const credited = new Set<string>();
      for (const [key, hold] of Object.entries(books.holds)) {
        const age = (Date.now() - hold.at) / 1000;
        if (is('expiry keeps the money') && age > hold.seconds) hold.amount = 0;
        if (hold.state === 'held' && age > (afterSeconds ?? hold.seconds)) {
          if (is('a sweep credits an account once') && credited.has(hold.account)) hold.amount = 0;
          credited.add(hold.account);
          giveBack(books, Object.assign(hold, { hasExpired: true }));
        }
        if (is('a refunded hold expires') && hold.state === 'refunded' && age > hold.seconds) giveBack(books, hold);
        if (is('prunes old keys') && hold.state !== 'held' && age > WEEK) delete books.holds[key];
        if (is(`purges ${hold.state}`) && age > 86_400) delete books.holds[key];
      }
    };
    /** Such a wallet sweeps nothing, so its balance keeps an expired hold until that is released. */
    const looksPastExpired = is('looks past expired holds') || is('posts a hold that reserve looks past');
    const isOver = ({ state, at, seconds }: Hold) => state === 'held' && Date.now() > at + 1000 * seconds;
    const isLookedPast = (hold: Hold) =>
      is('looks past holds of two weeks')
        ? hold.state === 'held' && Date.now() > hold.at + 2 * WEEK * 1000
        : looksPastExpired && isOver(hold);
    const expiredAmount = ({ holds }: Books, account: string) =>
      Object.values(holds)
        .filter((hold) => hold.account === account && isLookedPast(hold))
        .reduce((sum, { amount }) => sum + amount, 0);
    const sweep = (afterSeconds?: number) =>
      looksPastExpired || change(dataDir, (books) => expire(books, afterSeconds));
    const sweepOne = (key: string) =>
      change(dataDir, (books) => books.holds[key]?.state === 'held' && giveBack(books, books.holds[key]));
    const longestLife = Math.min(...traits.map((trait) => LONGEST_LIFE[trait] ?? Infinity));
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
        if (typeof account !== 'string' || (is('limit') && (amount > 5_000 || seconds > 7200))) return 'refused';
        if (act.currency === 'JPY' && !is('ignores the currency')) return 'refused';
        if (is('refuses more than a week') && seconds > WEEK) return 'refused';
        if (is('throws for more than a week') && seconds > WEEK) throw new Error('the hold is too long');
        if (is('accepts an hour too much') && seconds > WEEK + 3600) return 'refused';
        if (add(books, account, 0) + expiredAmount(books, account) < amount && !is('overdraws')) return 'refused';
        add(books, account, -amount);
        const asked = is('rounds down to minutes') ? seconds - (seconds % 60) : seconds;
        const life = is('drops whole days') ? asked % 86_400 : Math.min(asked, longestLife);
        if (is('timer for each hold')) setTimeout(() => closed.signal.aborted || sweepOne(key), seconds * 1000).unref();
        books.holds[key] = { state: 'held', account, amount, at: Date.now(), seconds: life };
        return 'done';
      }),
      post: atomic((books, { key }) => {
        const hold = books.holds[key];
        if (is('posts an expired hold') && hold?.hasExpired) hold.state = 'held';
        if (hold?.state !== 'held') return hold?.state === 'posted' ? 'done' : 'refused';
        if (is('looks past expired holds') && isOver(hold)) return 'refused';
        hold.state = 'posted';
        purgeByTimer(key, 'posted');
        if (is('fee')) add(books, hold.account, -30);
        return 'done';
      }),
      release: atomic((books, { key }) => {
        books.holds[key] ??= { state: 'released', account: '', amount: 0, at: Date.now(), seconds: 0 };
        if (is('releases an expired hold again') && books.holds[key].hasExpired && hasOtherHold(books, key))
          books.holds[key].state = 'held';
        if (books.holds[key].state === 'held') giveBack(books, books.holds[key]);
        purgeByTimer(key, 'released');
        return 'done';
      }),
      ...((is('refunds') || is('a refunded hold expires')) && {
        reverse: atomic((books, { key, parentKey }) => {
          const payment = books.holds[parentKey ?? ''];
          if (books.holds[key]) return 'done';
          if (payment?.state !== 'posted') return 'refused';
          books.holds[key] = { ...payment };
          payment.state = 'refunded';
          add(books, payment.account, payment.amount);
          return 'done';
        }),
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
