/** The books in a file of SQLite in the data folder. A change is a transaction that locks the file. */
import { join } from 'node:path';
import Database from 'libsql';

export function connect({ dataDir }) {
  const database = new Database(join(dataDir, 'wallet.db'));
  database.exec(`
    PRAGMA busy_timeout = 5000;
    PRAGMA journal_mode = WAL;
    CREATE TABLE IF NOT EXISTS accounts (name text PRIMARY KEY, free int, held int, paid int);
    CREATE TABLE IF NOT EXISTS orders (key text PRIMARY KEY, state text, expires int)`);
  const read = (sql, ...values) => database.prepare(sql).all(values)[0];
  const write = (sql, ...values) => database.prepare(sql).run(values);

  const balanceOf = (account) => read('SELECT free, held, paid FROM accounts WHERE name = ?', account);
  const stateOf = (key) =>
    read('SELECT state FROM orders WHERE key = ? AND (expires IS NULL OR expires > unixepoch())', key)?.state ?? 'new';

  function change({ key, account, from, to, needs = -Infinity, ttl = null, free, held, paid, newFree }) {
    const balance = balanceOf(account);
    const state = stateOf(key);
    if ((from ?? state) !== state || balance.free < needs) return state;
    write('REPLACE INTO orders VALUES (?, ?, unixepoch() + ?)', key, to, ttl);
    const update = 'UPDATE accounts SET free = ?, held = held + ?, paid = paid + ? WHERE name = ?';
    write(update, newFree ?? balance.free + free, held, paid, account);
    return to;
  }

  return {
    isSynchronous: true,
    open: (account, funds) => write('INSERT INTO accounts VALUES (?, ?, 0, 0)', account, funds),
    balance: balanceOf,
    stateOf,
    change: async (fields) => database.transaction(change).immediate(fields),
    close: () => database.close(),
  };
}
