/** How a journal notices that it comes from a backup, although nobody has said so. */
import { closeSync, openSync, readSync } from 'node:fs';
import type { Client } from 'pg';

export const IS_A_COPY =
  'it is a copy, as a backup is; see "Backups" in docs/extras/production/sidecar.md, and start with --restored';

/** This byte of an SQLite file is 1 without a WAL, and 2 with one. */
const WRITE_VERSION_AT = 18;

/** A journal always has a WAL, and what `VACUUM INTO` or `.dump` has made of one has none. Call it before SQLite opens the file. */
export function isWithoutWal(path: string): boolean {
  const [descriptor, version] = [openSync(path, 'r'), Buffer.alloc(1)];
  try {
    readSync(descriptor, version, 0, 1, WRITE_VERSION_AT);
    return version[0] === 1;
  } finally {
    closeSync(descriptor);
  }
}

const ORIGIN = 'composite-finality: begun as the table ';

/**
 * The comment of a table names the table's number and its cluster. `pg_dump` keeps the comment and not those, and a standby keeps
 * all three. With `restored`, the comment is written anew. A comment of the user's stays, and no copy is noticed then.
 */
export async function isCopiedTable(client: Client, table: string, restored: boolean): Promise<boolean> {
  const { rows } = await client.query(
    `SELECT obj_description($1::regclass, 'pg_class') AS comment,
      $1::regclass::oid || ' of the cluster ' || system_identifier AS place FROM pg_control_system()`,
    [table],
  );
  const [{ comment, place }] = rows;
  const own = `${ORIGIN}${place}`;
  const isCopy = comment?.startsWith(ORIGIN) === true && comment !== own;
  if (isCopy && !restored) return true;
  /** It does not wait for a standby that is away. */
  if (isCopy || comment === null)
    await client.query(`SET LOCAL synchronous_commit = local; COMMENT ON TABLE ${table} IS '${own}'`);
  return false;
}
