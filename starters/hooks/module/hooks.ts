/** The four hooks of a sink (docs/hooks.md), on a ledger in SQLite. Put your own tables in its place. */
import { join } from 'node:path';
import type { CreateHooks, HookFields } from 'composite-finality';
import Database from 'libsql';

/** The test makes up its accounts, so each opens with this amount. */
const OPENING_BALANCE = 1_000_000;

type Hold = { state: 'held' | 'posted' | 'released'; account: string; amount: number };

export const createHooks: CreateHooks = ({ dataDir = process.env.FINALITY_DATA_DIR ?? '.' }) => {
  const db = new Database(join(dataDir, 'ledger.db'));
  db.exec(`
    PRAGMA journal_mode = WAL;
    PRAGMA synchronous = FULL;
    CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, available INTEGER NOT NULL);
    CREATE TABLE IF NOT EXISTS holds (key TEXT PRIMARY KEY, state TEXT NOT NULL, account TEXT, amount INTEGER);
  `);
  const run = (sql: string, ...values: unknown[]) => db.prepare(sql).run(values).changes;
  const holdOf = (key: string) => db.prepare('SELECT * FROM holds WHERE key = ?').get(key) as Hold | undefined;

  /** Each hook reads and writes under one lock, and a kill leaves all of its writes or none. */
  const atomic = <const Answer>(hook: (fields: HookFields) => Answer) => db.transaction(hook).immediate;

  return {
    reserve: atomic(({ key, act: { account, amount } }) => {
      const hold = holdOf(key);
      if (hold) return hold.state === 'released' ? 'refused' : 'done';
      if (typeof account !== 'string' || !Number.isSafeInteger(amount) || Number(amount) <= 0) return 'refused';
      run('INSERT OR IGNORE INTO accounts VALUES (?, ?)', account, OPENING_BALANCE);
      const take = 'UPDATE accounts SET available = available - ? WHERE name = ? AND available >= ?';
      if (run(take, amount, account, amount) === 0) return 'refused';
      run("INSERT INTO holds VALUES (?, 'held', ?, ?)", key, account, amount);
      return 'done';
    }),

    post: atomic(({ key }) => {
      run("UPDATE holds SET state = 'posted' WHERE key = ? AND state = 'held'", key);
      return holdOf(key)?.state === 'posted' ? 'done' : 'refused';
    }),

    release: atomic(({ key }) => {
      const hold = holdOf(key);
      // Its reserve may still be on the way, and must find the key closed.
      if (!hold) run("INSERT INTO holds (key, state) VALUES (?, 'released')", key);
      if (hold?.state !== 'held') return 'done';
      run("UPDATE holds SET state = 'released' WHERE key = ?", key);
      run('UPDATE accounts SET available = available + ? WHERE name = ?', hold.amount, hold.account);
      return 'done';
    }),

    lookup: ({ key }) => (holdOf(key)?.state === 'posted' ? 'done' : 'absent'),

    close: () => db.close(),
  };
};
