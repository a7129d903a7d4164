/** PostgreSQL: an insert that gives way, and a second statement that reads what the first one met. */
import { Socket } from 'node:net';
import { basename, dirname, join } from 'node:path';
import type { Pool, PoolConfig } from 'pg';
import type { Decision } from '../../model/names.ts';
import type { Setting } from '../contract/decision-log.ts';
import {
  type Connection,
  closingOnError,
  type Lasting,
  lastingSql,
  library,
  readIn,
  type Store,
  setting,
  unread,
} from './store.ts';
import { tlsOptions } from './tls.ts';

const SOCKET = '.s.PGSQL.';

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
    const { default: pg } = await library('pg', () => import('pg'));
    const pool = new pg.Pool(configOf(connection));
    /** A connection has ended; the next call opens another one. */
    pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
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
      lasting: lastingIn(pool, table),
      remove: async () => void (await pool.query(`DROP TABLE IF EXISTS ${table}`)),
      settings: async () =>
        settingsIn((await pool.query(`${SETTINGS}, current_setting('synchronous_commit') AS commit`)).rows[0]),
      close: () => pool.end(),
    };
  },
};

/** A standby has the identity of its primary, and may lack its latest rows. */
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
    await pool.query(`CREATE TABLE ${table} (${columns})`);
  } catch (error) {
    /** Another party may have made it at the same moment. */
    if (!(await isFound())) throw error;
  }
}

/** A statement that is silent for so long fails, and the pool drops its connection. */
const SILENT_MS = 5_000;
/** For this transaction alone, so that it also holds behind a pooler. A stricter value stays. */
const DURABLY = `set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)`;

function lastingIn(pool: Pool, table: string): Lasting {
  const sql = lastingSql(table, (number) => `$${number}`);
  const query = (text: string, ...values: string[]) => {
    const timed = { text, values, query_timeout: SILENT_MS };
    return pool.query(timed);
  };
  return {
    read: async ({ compositeId, compositeDigest }) =>
      readIn((await query(sql.read, compositeId, compositeDigest)).rows[0]),
    async write({ compositeId, compositeDigest }, { value, writer }, identity = '') {
      const text = `${sql.write} RETURNING ${DURABLY}`;
      return (await query(text, compositeId, compositeDigest, value, writer, identity)).rowCount === 1;
    },
    settings: async () => settingsIn((await query(`${SETTINGS}, ${DURABLY} AS commit`)).rows[0]),
  };
}

/** `pg` is told the real server, by which it looks into `.pgpass`, and gets sockets that follow the route. */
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

/**
 * Every role sees a row for each standby, but only `pg_read_all_stats` sees its state. A standby that is away is known by
 * its slot.
 */
const SETTINGS = `SELECT
  current_setting('fsync') AS fsync,
  current_setting('full_page_writes') AS pages,
  current_setting('synchronous_standby_names') AS names,
  ARRAY(SELECT coalesce(sync_state, 'hidden') FROM pg_stat_replication) AS states,
  (SELECT count(*)::int FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active) AS away`;

type Shown = Readonly<Record<'fsync' | 'pages' | 'commit' | 'names', string>> & {
  readonly states: readonly string[];
  readonly away: number;
};

function settingsIn(shown: Shown): readonly Setting[] {
  const { fsync, pages, commit, names, states } = shown;
  const on = (name: string, value: string, isWrong: boolean, risk: string) =>
    setting(name, value, isWrong, risk, `set ${name} = on`);
  return [
    on('fsync', fsync, fsync === 'off', 'a power failure can lose every decision'),
    on('full_page_writes', pages, pages === 'off', 'a power failure can damage the table of decisions'),
    commit === 'local'
      ? on('synchronous_commit', commit, names !== '' || states.length > 0, 'a commit waits for no standby')
      : on('synchronous_commit', commit, commit === 'off', 'a crash forgets the decisions of the last moments'),
    standbysOf(shown),
  ];
}

function standbysOf({ names, states, away }: Shown): Setting {
  const name = 'asynchronous standbys';
  /** A `potential` one is not waited for either. */
  const count = away + states.filter((state) => names === '' || /^(async|potential)$/.test(state)).length;
  if (count === 0 && states.includes('hidden'))
    return unread(name, 'this role does not see which standbys are waited for', 'GRANT pg_read_all_stats TO the role');
  return setting(
    name,
    String(count),
    count > 0,
    'one that is promoted forgets the decisions that it has not received, and a second writer wins',
    `name them in synchronous_standby_names, or never promote one${away > 0 ? '; drop the slot of one that is gone' : ''}`,
  );
}
