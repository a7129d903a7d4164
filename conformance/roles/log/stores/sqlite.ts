/** SQLite as WebAssembly: an insert that gives way. It is for parties on one machine. */

import { rmSync } from 'node:fs';
import type { Decision } from '../../../../model/names.ts';
import type { DecisionLog, Register, Setting } from '../../../contract/decision-log.ts';

export const SQLITE_MISTAKES: Readonly<Record<string, string>> = {
  'read-then-write': 'reads the row, and writes it in a second step if there was none',
};

interface Row {
  readonly value: Decision;
  readonly writer: string;
}

/** The pragma belongs to a connection, so the value that the user's program sets cannot be read from here. */
const SYNCHRONOUS: Setting = {
  name: 'synchronous',
  value: "FULL with WAL in this run. Your program's own value is not seen: it must be EXTRA, or FULL with WAL",
};

/** `file` must be the harness's own. */
export async function openSqlite(
  file: string,
  mistake: string | undefined,
): Promise<DecisionLog & { readonly version: string }> {
  const { default: sqlite } = await import('node-sqlite3-wasm');
  /** A killed process leaves its lock, and no other process works with the file meanwhile. */
  rmSync(`${file}.lock`, { recursive: true, force: true });
  const db = new sqlite.Database(file);
  /** This build recovers from a crash only with WAL, and has WAL only with an exclusive lock. */
  db.exec('PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL');
  db.exec(
    'CREATE TABLE IF NOT EXISTS decisions (id TEXT, digest TEXT, value TEXT, writer TEXT, PRIMARY KEY (id, digest))',
  );
  const INSERT = 'INSERT INTO decisions VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING';
  const REPLACE = 'INSERT OR REPLACE INTO decisions VALUES (?, ?, ?, ?)';
  const SELECT = 'SELECT value, writer FROM decisions WHERE id = ? AND digest = ?';
  const held = ({ compositeId, compositeDigest }: Register) =>
    db.get(SELECT, [compositeId, compositeDigest]) as unknown as Row | null | undefined;
  return {
    version: String(db.get('SELECT sqlite_version() AS version')?.version),
    async write(register, value, { name }) {
      const row = [register.compositeId, register.compositeDigest, value, name];
      if (mistake === 'read-then-write') {
        const before = held(register);
        if (before) return { outcome: 'refused', value: before.value };
        await new Promise((resolve) => setImmediate(resolve));
        db.run(REPLACE, row);
        return { outcome: 'won' };
      }
      if (db.run(INSERT, row).changes === 1) return { outcome: 'won' };
      const found = held(register);
      return { outcome: 'refused', ...(found ? { value: found.value } : {}) };
    },
    read: async (register) => held(register) ?? { value: 'EMPTY' },
    settings: async () => [SYNCHRONOUS],
    close: async () => db.close(),
  };
}
