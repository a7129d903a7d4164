/**
 * Hotel deposits: guests prepay a folio, and a booking holds a deposit on it.
 * The books are in SQLite, and a sweep gives back the deposits whose time is over.
 * VARIANT chooses the right design or one planted bug of expiry.
 */
import { join } from 'node:path';
import type { CreateHooks, HookFields } from 'composite-finality';
import Database from 'libsql';

const VARIANTS = ['right', 'sweep-by-date', 'folio-deadline', 'sweep-refunds-charged'];
const SWEEP_EVERY_MS = 30_000;

const SCHEMA = `
  PRAGMA busy_timeout = 5000;
  PRAGMA journal_mode = WAL;
  PRAGMA synchronous = FULL;
  CREATE TABLE IF NOT EXISTS folios (guest TEXT PRIMARY KEY, available INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS deposits (
    key TEXT PRIMARY KEY, state TEXT NOT NULL, guest TEXT, amount INTEGER, expires_ms INTEGER
  );
`;

type State = 'held' | 'charged' | 'released' | 'expired';
type Deposit = { key: string; state: State; guest: string; amount: number; expires_ms: number };

/** The condition under which the sweep gives a deposit back. Its parameter is the time now. */
function dueCondition(variant: string): string {
  switch (variant) {
    case 'sweep-by-date': // BUG: compares calendar days, so a deposit goes at the start of its last day.
      return "state = 'held' AND date(expires_ms / 1000, 'unixepoch') <= date(? / 1000, 'unixepoch')";
    case 'sweep-refunds-charged': // BUG: "not yet given back" also matches a deposit that was charged.
      return "state NOT IN ('released', 'expired') AND expires_ms < ?";
    default:
      return "state = 'held' AND expires_ms < ?";
  }
}

export const createHooks: CreateHooks = ({ dataDir = process.env.FINALITY_DATA_DIR ?? '.' }) => {
  const variant = process.env.VARIANT ?? '';
  if (!VARIANTS.includes(variant)) throw new Error(`VARIANT must be one of: ${VARIANTS.join(', ')}`);

  const db = new Database(join(dataDir, 'hotel.db'));
  db.exec(SCHEMA);
  const run = (sql: string, ...values: unknown[]) => db.prepare(sql).run(values).changes;
  const select = (condition: string, ...values: unknown[]) =>
    db.prepare(`SELECT * FROM deposits WHERE ${condition}`).all(values) as Deposit[];
  const depositOf = (key: string): Deposit | undefined => select('key = ?', key)[0];
  const atomic = <const Answer>(hook: (fields: HookFields) => Answer) => db.transaction(hook).immediate;

  function giveBack(deposit: Deposit, state: 'released' | 'expired'): void {
    run('UPDATE deposits SET state = ? WHERE key = ?', state, deposit.key);
    run('UPDATE folios SET available = available + ? WHERE guest = ?', deposit.amount, deposit.guest);
  }

  const expireDue = db.transaction(() => {
    for (const deposit of select(dueCondition(variant), Date.now())) giveBack(deposit, 'expired');
  }).immediate;

  function sweep(): void {
    try {
      expireDue();
    } catch (error) {
      console.error('The sweep failed, and will run again:', error);
    }
  }

  sweep();
  const sweeper = setInterval(sweep, SWEEP_EVERY_MS).unref();

  return {
    reserve: atomic(({ key, act: { account, amount }, seconds }) => {
      const known = depositOf(key);
      if (known) return known.state === 'held' || known.state === 'charged' ? 'done' : 'refused';
      if (typeof account !== 'string' || !Number.isSafeInteger(amount) || Number(amount) <= 0) return 'refused';
      if (!(seconds > 0)) return 'refused';
      const take = 'UPDATE folios SET available = available - ? WHERE guest = ? AND available >= ?';
      if (run(take, amount, account, amount) === 0) return 'refused';

      const expiresMs = Date.now() + Math.ceil(seconds * 1000);
      run("INSERT INTO deposits VALUES (?, 'held', ?, ?, ?)", key, account, amount, expiresMs);
      if (variant === 'folio-deadline') {
        // BUG: meant to extend the guest's other deposits, but a shorter booking shortens them.
        run("UPDATE deposits SET expires_ms = ? WHERE guest = ? AND state = 'held'", expiresMs, account);
      }
      return 'done';
    }),

    // A deposit that is overdue but not yet swept still has its funds, and may be charged.
    post: atomic(({ key }) => {
      run("UPDATE deposits SET state = 'charged' WHERE key = ? AND state = 'held'", key);
      return depositOf(key)?.state === 'charged' ? 'done' : 'refused';
    }),

    release: atomic(({ key }) => {
      const deposit = depositOf(key);
      // Its reserve may still be on the way, and must find the key closed.
      if (!deposit) run("INSERT INTO deposits (key, state) VALUES (?, 'released')", key);
      else if (deposit.state === 'held') giveBack(deposit, 'released');
      return 'done';
    }),

    lookup: ({ key }) => (depositOf(key)?.state === 'charged' ? 'done' : 'absent'),

    close() {
      clearInterval(sweeper);
      db.close();
    },
  };
};
