/** The ledger of the hotel: opens a folio and reads its balance, on a connection of its own. */
import { join } from 'node:path';
import type { Ledger, LedgerBalance } from 'composite-finality';
import Database from 'libsql';

const BALANCE = `SELECT available AS free,
  (SELECT coalesce(sum(amount), 0) FROM deposits WHERE guest = folios.guest AND state = 'held') AS held,
  (SELECT coalesce(sum(amount), 0) FROM deposits WHERE guest = folios.guest AND state = 'charged') AS paid
  FROM folios WHERE guest = ?`;

function firstRow(dataDir: string, sql: string, ...values: unknown[]): unknown {
  const db = new Database(join(dataDir, 'hotel.db'));
  try {
    db.exec('PRAGMA busy_timeout = 5000');
    return db.prepare(sql).all(values)[0];
  } finally {
    db.close();
  }
}

export const ledger: Ledger = {
  open: ({ dataDir, account, funds }) => firstRow(dataDir, 'INSERT INTO folios VALUES (?, ?)', account, funds),
  balance: ({ dataDir, account }) => firstRow(dataDir, BALANCE, account) as LedgerBalance,
};
