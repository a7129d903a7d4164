/**
 * Detects that a sink's journal is a copy, such as a restored backup, although nobody has said so. A copy may lack promises that the sink has made since.
 * sqlite.ts and postgres.ts check this when they open a journal, and report `COPY_MESSAGE` as its `signOfLoss`.
 */
import { closeSync, openSync, readSync } from 'node:fs';
import type { Client } from 'pg';

export const COPY_MESSAGE =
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
 * Whether the table is a copy. Its comment names the table's OID and its cluster: `pg_dump` keeps the comment but not those two, and a standby keeps all
 * three. With `restored`, the comment is written anew. A comment of the user's stays, and no copy is noticed then.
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
  /** The local commit keeps this statement from waiting for a standby that is away. */
  if (isCopy || comment === null)
    await client.query(`SET LOCAL synchronous_commit = local; COMMENT ON TABLE ${table} IS '${own}'`);
  return false;
}
