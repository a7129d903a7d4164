/**
 * Stores a sink's journal in a table of PostgreSQL. A row has a JSON key and value; a write with the value null deletes it, and `load` can read the rows that
 * are marked live alone. One session holds an advisory lock and makes every read and write. So a writer that has lost the lock can do neither, and the next
 * one gets the lock only after the last write of this one has ended.
 *
 * The store's `lost` resolves once the session has ended, and its `signOfLoss` says why records may be missing.
 */
import type { Client } from 'pg';
import type { JournalStore, Row } from '../../../conformance/kit/sink/options.ts';
import { durabilitySettingsIn, SETTINGS_QUERY } from '../log/postgres-settings.ts';
import { connectToPostgres } from '../log/reach.ts';
import { COPY_MESSAGE, isCopiedTable } from './copies.ts';
import { JOURNAL_IN_USE_MESSAGE } from './sole-writer.ts';

type Store = Required<Omit<JournalStore, 'signOfLoss'>>;

const TIMEOUT_MS = 30_000;
const HEARTBEAT_MS = 5_000;
const LOCK_NOT_AVAILABLE = '55P03';
const TABLE_IN_URL = /(?<=[?&])table=([^&]*)&?/;

/** The server ends the session of a machine that has vanished after about 25 s, and the lock with it. */
const SESSION = `SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3;
  SET tcp_user_timeout = 25000; SET lock_timeout = 2000; SET enable_seqscan = off;
  SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') = 'off'`;

export async function openPostgresJournal(url: string, restored = false): Promise<JournalStore> {
  const table = TABLE_IN_URL.exec(url)?.[1] ?? 'finality_sink_journal';
  if (!/^[a-z_][a-z\d_]{0,57}$/.test(table))
    throw new Error('the table of a journal has a name of at most 58 small letters, digits and _');
  const client = await connectToPostgres(url.replace(TABLE_IN_URL, ''), 'the URL of the journal', TIMEOUT_MS);
  try {
    await client.query(SESSION);
    await lock(client, `"${table}"`, `"${table}_live"`);
    /** A role that does not own the table may not comment on it. */
    const isCopy = await isCopiedTable(client, `"${table}"`, restored).catch(() => false);
    const store = (): Store => ({ ...storeIn(client, `"${table}"`), ...(isCopy && { signOfLoss: COPY_MESSAGE }) });
    const [{ server_encoding: encoding }] = (await client.query('SHOW server_encoding')).rows;
    if (encoding === 'UTF8' || encoding === 'SQL_ASCII') return store();
    const { rows: unescaped } = await client.query<Row>(
      `SELECT key, value, live AS "isLive" FROM "${table}" WHERE key ~ '[^ -~]'`,
    );
    return await inAscii(store(), unescaped);
  } catch (error) {
    await client.end();
    throw Object(error).code === LOCK_NOT_AVAILABLE ? new Error(JOURNAL_IN_USE_MESSAGE) : error;
  }
}

const escaped = (json: string): string =>
  json.replace(/[^ -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`);

/**
 * Wraps the store for a database whose encoding lacks some characters, since JSON can spell them all in ASCII. It also converts `unescaped`, the rows of an
 * earlier release.
 */
async function inAscii(store: Store, unescaped: readonly Row[]): Promise<JournalStore> {
  const stored = (row: Row): Row => ({ ...row, key: escaped(row.key), value: row.value && escaped(row.value) });
  const found = (row: Row): Row => ({ ...row, key: JSON.stringify(JSON.parse(row.key)) });
  await store.write(unescaped.flatMap((row) => [{ ...row, value: null }, stored(row)]));
  return {
    ...store,
    load: async (which) => (await store.load(which)).map(found),
    read: async (keys) => (await store.read(keys.map(escaped))).map(found),
    write: (rows) => store.write(rows.map(stored)),
  };
}

/** The lock is named by the table's own number, so it is the same by whatever URL or role the table is reached. */
async function lock(client: Client, table: string, index: string): Promise<void> {
  const { rows } = await client.query('SELECT to_regclass($1) IS NULL AS missing', [table]);
  if (rows[0].missing)
    await client.query(`CREATE TABLE IF NOT EXISTS ${table} (key text COLLATE "C" PRIMARY KEY, value text NOT NULL, live boolean NOT NULL);
      CREATE INDEX IF NOT EXISTS ${index} ON ${table} (key) WHERE live`);
  await client.query(`SELECT pg_advisory_lock(hashtext('finality sink journal'), $1::regclass::oid::int)`, [table]);
  await client.query('RESET lock_timeout');
}

function storeIn(client: Client, table: string): Store {
  const SELECT = `SELECT key, value, live AS "isLive" FROM ${table}`;
  const WRITE = `WITH given AS (SELECT * FROM json_to_recordset($1) AS (key text, value text, "isLive" boolean)),
    removed AS (DELETE FROM ${table} WHERE key = ANY (ARRAY(SELECT key FROM given WHERE value IS NULL)))
    INSERT INTO ${table} SELECT * FROM given WHERE value IS NOT NULL
    ON CONFLICT (key) DO UPDATE SET value = excluded.value, live = excluded.live`;
  let last: Promise<unknown> = Promise.resolve();
  /** A session takes one statement at a time, so they are chained. After one has failed, all later ones fail too. */
  const query = (name: string, text: string, ...values: unknown[]): Promise<Row[]> => {
    const result = last.then(async () => (await client.query<Row>({ name, text, values })).rows);
    last = result;
    return result;
  };
  /** Unlike a read or a write, this query may fail without ending the journal. */
  const settings: Store['settings'] = () => {
    const shown = last.then(() => client.query(`${SETTINGS_QUERY}, current_setting('synchronous_commit') AS commit`));
    const before = last;
    last = shown.catch(() => before);
    last.catch(() => {});
    return shown.then(({ rows }) => durabilitySettingsIn(rows[0]));
  };
  let heartbeat: NodeJS.Timeout | undefined;
  const lost = new Promise<Error>((resolve) => {
    const lose = ({ message }: Error) => resolve(new Error(`the session that holds the lock has ended: ${message}`));
    client.on('error', lose);
    heartbeat = setInterval(() => query('heartbeat', 'SELECT 1').catch(lose), HEARTBEAT_MS).unref();
  });
  return {
    lost,
    settings,
    load: (which) => query(which, which === 'live' ? `${SELECT} WHERE live` : SELECT),
    read: (keys) => query('read', `${SELECT} WHERE key = ANY ($1)`, keys),
    write: async (rows) => void (await query('write', WRITE, JSON.stringify(rows))),
    close() {
      clearInterval(heartbeat);
      return client.end();
    },
  };
}
