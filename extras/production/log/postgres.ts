/**
 * Implements the decision log on PostgreSQL. A write is an `INSERT … ON CONFLICT DO NOTHING`. If the row exists, a second statement reads the decision that
 * has won. The suite tests `write` and `read`, also with a `mistake`, and production uses `lasting` (postgres-lasting.ts). Users' stored data has this table's
 * layout.
 */
import { Socket } from 'node:net';
import { basename, dirname, join } from 'node:path';
import type { Pool, PoolConfig } from 'pg';
import type { Decision } from '../../../model/names.ts';
import { postgresLogAccess } from './postgres-lasting.ts';
import { durabilitySettingsIn, SETTINGS_QUERY } from './postgres-settings.ts';
import { type Connection, closingOnError, DEFAULT_STORE_TIMEOUT_MS, type Store } from './store.ts';
import { tlsOptions } from './tls.ts';

const SOCKET = '.s.PGSQL.';
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** Makes its own transaction durable, so that a server which loses commits is seen to lose decisions, and not their table. */
const FLUSHED = `SELECT set_config('synchronous_commit', 'local', true) WHERE current_setting('synchronous_commit') = 'off'`;

export const POSTGRES: Store = {
  title: 'PostgreSQL',
  schemes: ['postgres', 'postgresql'],
  port: 5432,
  hosts: ['/var/run/postgresql', '/tmp'],
  socketIn: (folder, port) => join(folder, `${SOCKET}${port}`),
  variables: {
    host: 'PGHOST',
    port: 'PGPORT',
    sslmode: 'PGSSLMODE',
    sslrootcert: 'PGSSLROOTCERT',
    sslcert: 'PGSSLCERT',
    sslkey: 'PGSSLKEY',
  },
  transports: ['require', 'disable'],
  withCa: 'verify-ca',
  mistakes: {
    'one-statement': 'inserts and reads in one statement, which does not see what a concurrent writer has just written',
  },
  async open(connection, id, mistake) {
    const { default: pg } = await import('pg');
    /** After an error of a connection, the next call opens another one. */
    const poolOf = (own: PoolConfig): Pool =>
      new pg.Pool({ ...configOf(connection), ...own })
        .on('error', () => {})
        .on('connect', (client) => client.on('error', () => {}));
    const pool = poolOf(connection.timeoutMs === undefined ? {} : { query_timeout: connection.timeoutMs });
    const table = `finality_log_${id}`;
    const version = await closingOnError(
      () => pool.end(),
      async () => {
        const { rows } = await pool.query('SHOW server_version');
        await refuseStandby(pool);
        await createUnlessFound(pool, table);
        return String(rows[0]?.server_version).split(' ')[0] ?? '';
      },
    );
    const held = async (...key: readonly [id: string, digest: string]) => {
      const { rows } = await pool.query(`SELECT value, writer FROM ${table} WHERE id = $1 AND digest = $2`, [...key]);
      return rows[0] as { readonly value: Decision; readonly writer: string } | undefined;
    };
    const { close: closeLasting, ...lasting } = postgresLogAccess(
      poolOf,
      pg.escapeLiteral,
      table,
      connection.timeoutMs ?? DEFAULT_STORE_TIMEOUT_MS,
    );
    const INSERT = `INSERT INTO ${table} VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING`;
    return {
      version,
      namespace: `the table ${table}`,
      async write({ compositeId, compositeDigest }, value, { name }) {
        const row = [compositeId, compositeDigest, value, name];
        if (mistake === 'one-statement') {
          const one = `WITH won AS (${INSERT} RETURNING value) SELECT value, true AS won FROM won
            UNION ALL SELECT value, false FROM ${table} WHERE id = $1 AND digest = $2`;
          const [first] = (await pool.query(one, row)).rows as { readonly value: Decision; readonly won: boolean }[];
          if (first === undefined) return { outcome: 'refused' };
          return first.won ? { outcome: 'won' } : { outcome: 'refused', value: first.value };
        }
        if ((await pool.query(INSERT, row)).rowCount === 1) return { outcome: 'won' };
        const found = await held(compositeId, compositeDigest);
        return { outcome: 'refused', ...(found === undefined ? {} : { value: found.value }) };
      },
      read: async ({ compositeId, compositeDigest }) =>
        (await held(compositeId, compositeDigest)) ?? { value: 'EMPTY' },
      lasting,
      remove: async () => void (await pool.query(`DROP TABLE IF EXISTS ${table}`)),
      settings: async () =>
        durabilitySettingsIn(
          (await pool.query(`${SETTINGS_QUERY}, current_setting('synchronous_commit') AS commit`)).rows[0],
        ),
      close: async () => void (await Promise.all([pool.end(), closeLasting()])),
    };
  },
};

/** Refuses a standby, which has the identity of its primary but may lack its latest rows. */
export async function refuseStandby(client: Pick<Pool, 'query'>): Promise<void> {
  const { rows } = await client.query('SELECT pg_is_in_recovery() AS standby');
  if (rows[0].standby) throw new Error('this server is a read-only standby: name the primary');
}

/**
 * `IF NOT EXISTS` looks only into the first schema of the search path. A role with a schema of its name would get a
 * second log there, which hides the one that the other parties use.
 */
async function createUnlessFound(pool: Pool, table: string): Promise<void> {
  const isFound = async (): Promise<boolean> =>
    (await pool.query('SELECT to_regclass($1) IS NOT NULL AS found', [table])).rows[0].found;
  if (await isFound()) return;
  const columns = 'id text, digest text, value text NOT NULL, writer text NOT NULL, PRIMARY KEY (id, digest)';
  try {
    /** The statement gets no timeout. It may wait for a standby, and each one that was given up would keep a connection at the server. */
    const create = { text: `CREATE TABLE ${table} (${columns}); ${FLUSHED}`, query_timeout: LONGEST_TIMER_MS };
    await pool.query(create);
  } catch (error) {
    /** Another party may have made it at the same moment. */
    if (!(await isFound())) throw error;
  }
}

/** `pg` is given the real server, by which it looks into `.pgpass`, but its sockets connect to `via`, which may be the suite's proxy. */
export function configOf({ user, password, database, params, via, server, tls }: Connection): PoolConfig {
  const at = server();
  return {
    ...Object.fromEntries(params),
    ...('path' in at ? { host: dirname(at.path), port: Number(basename(at.path).slice(SOCKET.length)) } : at),
    user,
    password,
    database,
    ssl: tls === null ? false : tlsOptions(tls, server),
    stream: () => {
      const socket = new Socket();
      const connect = socket.connect.bind(socket);
      return Object.assign(socket, { connect: () => connect(via) });
    },
    max: 16,
    connectionTimeoutMillis: 5_000,
  };
}
