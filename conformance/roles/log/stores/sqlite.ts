/** SQLite as WebAssembly: an insert that gives way. It is for parties on one machine. */

import { rmSync } from 'node:fs';
import type { Decision } from '../../../../model/names.ts';
import type { Register, Setting } from '../decision-log.ts';
import type { OpenStore } from './store.ts';

export const SQLITE_MISTAKES: Readonly<Record<string, string>> = {
  'read-then-write': 'reads the row, and writes it in a second step if there was none',
};

interface Row {
  readonly value: Decision;
  readonly writer: string;
}

const LEVELS = ['OFF', 'NORMAL', 'FULL', 'EXTRA'];

export async function openSqlite(file: string, table: string, mistake: string | undefined): Promise<OpenStore> {
  const { default: sqlite } = await import('node-sqlite3-wasm');
  /** A killed process leaves its lock, and no other process works with the file meanwhile. */
  rmSync(`${file}.lock`, { recursive: true, force: true });
  const db = new sqlite.Database(file);
  db.exec(
    `CREATE TABLE IF NOT EXISTS ${table} (id TEXT, digest TEXT, value TEXT, writer TEXT, PRIMARY KEY (id, digest))`,
  );
  const INSERT = `INSERT INTO ${table} VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING`;
  const REPLACE = `INSERT OR REPLACE INTO ${table} VALUES (?, ?, ?, ?)`;
  const SELECT = `SELECT value, writer FROM ${table} WHERE id = ? AND digest = ?`;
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
    remove: async () => db.exec(`DROP TABLE IF EXISTS ${table}`),
    settings: async () => [syncSetting(Number(db.get('PRAGMA synchronous')?.synchronous))],
    close: async () => db.close(),
  };
}

const syncSetting = (level: number): Setting => {
  const setting = { name: 'synchronous', value: LEVELS[level] ?? String(level) };
  if (level >= 2) return setting;
  return { ...setting, risk: 'a power failure forgets decisions', remedy: 'PRAGMA synchronous = FULL' };
};
