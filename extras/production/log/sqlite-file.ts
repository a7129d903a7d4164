/** An SQLite file that is durable by our own settings, under the locks that every other SQLite program obeys. */
import { closeSync, existsSync, fsyncSync, openSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import type Database from 'libsql';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';

const BUSY_MS = 5_000;
const OWN_FILE = 'keep version 0.4 or older, journals and other programs off this file, and start again';

/**
 * - `wal` syncs once for a commit, which then lies in a second file. Only one connection may write: with two, SQLite
 *   before 3.51.3 can lose commits when it resets the WAL (sqlite.org/wal.html).
 * - `rollback` puts each commit into the file itself, under a lock that shuts out every other process.
 */
const SETTINGS = {
  wal: 'PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL',
  rollback: 'PRAGMA journal_mode = DELETE; PRAGMA synchronous = EXTRA',
} as const;
export type JournalMode = keyof typeof SETTINGS;

export interface SqliteFile {
  readonly db: Database.Database;
  /** Throws if the file or its WAL was removed or replaced. SQLite would go on writing to what nobody can open again. */
  checkInPlace(): void;
  close(): void;
}

/** The real path. A file that exists is not opened: closing any descriptor of it drops all locks of this process. */
export function createdFile(path: string): string {
  if (!existsSync(path)) closeSync(openSync(path, 'a', 0o600));
  return realpathSync(path);
}

/**
 * SQLite does not wait for a lock while it changes the journal mode, which two processes may try at once. Each try has
 * a connection of its own, since one that has seen a WAL keeps every other from removing it.
 */
async function setUp(connect: () => Database.Database, statements: string): Promise<Database.Database> {
  for (const until = preciseTime() + BUSY_MS; ; await sleep(20)) {
    const db = connect();
    try {
      db.exec(`PRAGMA busy_timeout = ${BUSY_MS}; PRAGMA fullfsync = ON; ${statements}`);
      return db;
    } catch (error) {
      db.close();
      if (!String(Object(error).code).startsWith('SQLITE_BUSY')) throw error;
      if (preciseTime() >= until) throw new Error('the database is locked: stop the other program that has it open');
    }
  }
}

/**
 * Takes the lock first. The library does not reset a statement that has found the file locked, and later reads would
 * then miss what others write.
 */
export function inTransaction<T>(db: Database.Database, access: 'read' | 'write', work: () => T): T {
  try {
    db.exec(access === 'write' ? 'BEGIN IMMEDIATE' : 'BEGIN; SELECT 1 FROM sqlite_master LIMIT 1');
    const result = work();
    db.exec('COMMIT');
    return result;
  } catch (error) {
    if (db.inTransaction) db.exec('ROLLBACK');
    throw error;
  }
}

/** `schema`: statements that may be repeated. */
export async function openSqliteFile(path: string, mode: JournalMode, schema: string): Promise<SqliteFile> {
  const { default: Sqlite } = await import('libsql');
  const file = path === ':memory:' ? undefined : createdFile(path);
  const db = await setUp(() => new Sqlite(file ?? path), `${SETTINGS[mode]}; ${schema}`);
  if (file === undefined) return { db, checkInPlace: () => {}, close: () => void db.close() };
  const folder = openSync(dirname(file), 'r');
  fsyncSync(folder);
  closeSync(folder);
  const inodes = () => [file, `${file}-wal`].map((each) => statSync(each, { throwIfNoEntry: false })?.ino).join();
  const opened = inodes();
  return {
    db,
    checkInPlace() {
      if (!db.open) throw new Error(`${file} is closed`);
      if (inodes() === opened) return;
      if (mode === 'rollback' && existsSync(`${file}-wal`))
        throw new Error(`${file} has been given a WAL: ${OWN_FILE}`);
      throw new Error(`${file} or its -wal was removed or replaced while it was open`);
    },
    /** The library keeps the connection until its statements are collected, so the file is made whole here. */
    close() {
      if (!db.open) return;
      try {
        db.exec('PRAGMA busy_timeout = 0; PRAGMA wal_checkpoint(TRUNCATE)');
      } finally {
        db.close();
      }
    },
  };
}

export const versionOf = (db: Database.Database): string =>
  String(Object(db.prepare('SELECT sqlite_version() AS version').get()).version);
