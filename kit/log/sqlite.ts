/** SQLite: an insert that gives way. It is for parties on one machine. */

import type { Decision } from '../../model/names.ts';
import type { DecisionLog, Register, Setting } from '../contract/decision-log.ts';
import { inTransaction, openSqliteFile } from './sqlite-file.ts';
import { type Lasting, lastingSql, readIn } from './store.ts';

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

const SCHEMA =
  'CREATE TABLE IF NOT EXISTS decisions (id TEXT, digest TEXT, value TEXT, writer TEXT, PRIMARY KEY (id, digest))';

/** Earlier releases cut a name at its NUL, so the decision of such a composite may be stored under another name. */
function withoutNul({ compositeId, compositeDigest }: Register): string[] {
  if (!`${compositeId}${compositeDigest}`.includes('\0')) return [compositeId, compositeDigest];
  throw new Error('the name of this register has a NUL character, which a log in SQLite cannot keep');
}

export async function openSqlite(
  file: string,
  mistake: string | undefined,
): Promise<DecisionLog & { readonly version: string; readonly lasting: Lasting }> {
  const { db, checkInPlace, close } = await openSqliteFile(file, SCHEMA);
  const insert = db.prepare('INSERT INTO decisions VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING');
  const select = db.prepare('SELECT value, writer FROM decisions WHERE id = ? AND digest = ?');
  const held = ({ compositeId, compositeDigest }: Register): Row | undefined => {
    const row = select.get([compositeId, compositeDigest]) as Row | undefined;
    return row && { value: row.value, writer: row.writer };
  };
  const sql = lastingSql('decisions', '?');
  const [reading, writing] = [db.prepare(sql.read), db.prepare(sql.write)];
  return {
    lasting: {
      async read(register) {
        const row = reading.get(withoutNul(register));
        checkInPlace();
        return readIn(row);
      },
      async write(register, { value, writer }, identity = '') {
        const { changes } = inTransaction(db, () => writing.run([...withoutNul(register), value, writer, identity]));
        checkInPlace();
        return changes === 1;
      },
    },
    version: String(Object(db.prepare('SELECT sqlite_version() AS version').get()).version),
    async write(register, value, { name }) {
      const row = [register.compositeId, register.compositeDigest, value, name];
      if (mistake === 'read-then-write') {
        const before = held(register);
        if (before) return { outcome: 'refused', value: before.value };
        await new Promise((resolve) => setImmediate(resolve));
        db.prepare('INSERT OR REPLACE INTO decisions VALUES (?, ?, ?, ?)').run(row);
        return { outcome: 'won' };
      }
      if (insert.run(row).changes === 1) return { outcome: 'won' };
      const found = held(register);
      return { outcome: 'refused', ...(found ? { value: found.value } : {}) };
    },
    read: async (register) => held(register) ?? { value: 'EMPTY' },
    settings: async () => [SYNCHRONOUS],
    close: async () => close(),
  };
}
