/** A journal in an SQLite file on a local disk. */
import { mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { setImmediate as breathe } from 'node:timers/promises';
import { createdFile, openSqliteFile, type SqliteFile } from '../../log/stores/sqlite-file.ts';
import type { JournalStore, Row } from '../reference/options.ts';
import { becomeSoleWriter } from './sole-writer.ts';

const SCHEMA = `
  CREATE TABLE IF NOT EXISTS finality_sink_journal (key TEXT PRIMARY KEY, value TEXT NOT NULL, live INTEGER NOT NULL);
  CREATE INDEX IF NOT EXISTS finality_sink_journal_live ON finality_sink_journal (key) WHERE live`;
const SELECT = 'SELECT key, value, live FROM finality_sink_journal';
/** Always one row, for any number of keys. */
const READ = `SELECT json_group_array(json_object('key', key, 'value', value, 'live', live)) AS found
  FROM finality_sink_journal WHERE key IN (SELECT value FROM json_each(?))`;

function rowOf(stored: unknown): Row {
  const { key, value, live } = Object(stored);
  return { key, value, isLive: live === 1 };
}

export async function openSqliteJournal(named: string): Promise<JournalStore> {
  mkdirSync(dirname(named), { recursive: true });
  const path = createdFile(named);
  const unlock = await becomeSoleWriter(`${path}.writers`);
  let file: SqliteFile | undefined;
  try {
    file = await openSqliteFile(path, SCHEMA);
    return storeIn(file, unlock);
  } catch (error) {
    file?.db.close();
    unlock();
    throw error;
  }
}

function storeIn({ db, checkInPlace, close }: SqliteFile, unlock: () => void): JournalStore {
  const read = db.prepare(READ);
  const put = db.prepare('INSERT OR REPLACE INTO finality_sink_journal VALUES (?, ?, ?)');
  const remove = db.prepare('DELETE FROM finality_sink_journal WHERE key = ?');
  return {
    load: async (which) =>
      db
        .prepare(which === 'live' ? `${SELECT} WHERE live` : SELECT)
        .all()
        .map(rowOf),
    read: async (keys) => JSON.parse(Object(read.get([JSON.stringify(keys)])).found).map(rowOf),
    async write(rows) {
      db.exec('BEGIN IMMEDIATE');
      try {
        for (const { key, value, isLive } of rows) {
          if (value === null) remove.run([key]);
          else put.run([key, value, Number(isLive)]);
        }
        db.exec('COMMIT');
      } finally {
        if (db.inTransaction) db.exec('ROLLBACK');
      }
      checkInPlace();
      /** Messages that came during the commit are read now, so that they share the next one. */
      await breathe();
    },
    async close() {
      try {
        close();
      } finally {
        unlock();
      }
    },
  };
}
