/** Opens an SQLite file with durable settings, for the log and the journal. It uses only SQLite's own locks, which every other SQLite program obeys. */
import { closeSync, existsSync, fsyncSync, openSync, realpathSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { fieldsOf } from '../../../conformance/io/fields.ts';

const BUSY_MS = 5_000;
const SQLITE_BUSY = 5;
/** The higher bits of a result code only say more about its cause. */
const PRIMARY_CODE = 0xff;
const OWN_FILE = 'keep version 0.4 or older, journals and other programs off this file, and start again';

/**
 * - `wal` syncs once for a commit, which then lies in a second file. Only one connection should write: the other might belong
 *   to a program with an SQLite before 3.51.3, which can lose commits when it resets the WAL (sqlite.org/wal.html).
 * - `rollback` puts each commit into the file itself, under a lock that shuts out every other process.
 */
const SETTINGS = {
  wal: 'PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL',
  rollback: 'PRAGMA journal_mode = DELETE; PRAGMA synchronous = EXTRA',
} as const;
export type JournalMode = keyof typeof SETTINGS;

export interface SqliteFile {
  readonly db: DatabaseSync;
  /** Throws if the file or its WAL was removed or replaced. SQLite would go on writing to what nobody can open again. */
  checkInPlace(): void;
  close(): void;
}

/**
 * Creates the file if it is missing, and returns its real path. An existing file is not opened: closing any descriptor of it drops all locks of this process.
 */
export function ensureFileAndResolve(path: string): string {
  if (!existsSync(path)) closeSync(openSync(path, 'a', 0o600));
  return realpathSync(path);
}

/**
 * SQLite does not wait for a lock while it changes the journal mode, which two processes may try at once. Each try has
 * a connection of its own, since one that has seen a WAL keeps every other from removing it.
 */
async function setUp(connect: () => DatabaseSync, statements: string): Promise<DatabaseSync> {
  for (const until = preciseTime() + BUSY_MS; ; await sleep(20)) {
    const db = connect();
    try {
      db.exec(`PRAGMA busy_timeout = ${BUSY_MS}; PRAGMA fullfsync = ON; ${statements}`);
      return db;
    } catch (error) {
      db.close();
      const isBusy = (Number(fieldsOf(error).errcode) & PRIMARY_CODE) === SQLITE_BUSY;
      if (!isBusy) throw error;
      if (preciseTime() >= until) throw new Error('the database is locked: stop the other program that has it open');
    }
  }
}

/** Takes the write lock first, since SQLite does not wait for that lock in the middle of a transaction. */
export function inTransaction<T>(db: DatabaseSync, work: () => T): T {
  try {
    db.exec('BEGIN IMMEDIATE');
    const result = work();
    db.exec('COMMIT');
    return result;
  } catch (error) {
    if (db.isOpen && db.isTransaction) db.exec('ROLLBACK');
    throw error;
  }
}

/** `schema` runs at every opening, so its statements must be idempotent. */
export async function openSqliteFile(path: string, mode: JournalMode, schema: string): Promise<SqliteFile> {
  const file = path === ':memory:' ? undefined : ensureFileAndResolve(path);
  const db = await setUp(() => new DatabaseSync(file ?? path), `${SETTINGS[mode]}; ${schema}`);
  if (file === undefined) return { db, checkInPlace: () => {}, close: () => db[Symbol.dispose]() };
  const folder = openSync(dirname(file), 'r');
  fsyncSync(folder);
  closeSync(folder);
  const inodes = () => [file, `${file}-wal`].map((each) => statSync(each, { throwIfNoEntry: false })?.ino).join();
  const opened = inodes();
  return {
    db,
    checkInPlace() {
      if (!db.isOpen) throw new Error(`${file} is closed`);
      if (inodes() === opened) return;
      if (mode === 'rollback' && existsSync(`${file}-wal`))
        throw new Error(`${file} has been given a WAL: ${OWN_FILE}`);
      throw new Error(`${file} or its -wal was removed or replaced while it was open`);
    },
    /** SQLite moves the WAL into the file by itself only if no other program has the file open. */
    close() {
      if (!db.isOpen) return;
      try {
        db.exec('PRAGMA busy_timeout = 0; PRAGMA wal_checkpoint(TRUNCATE)');
      } finally {
        db.close();
      }
    },
  };
}

export const versionOf = (db: DatabaseSync): string =>
  String(db.prepare('SELECT sqlite_version() AS version').get()?.version);
