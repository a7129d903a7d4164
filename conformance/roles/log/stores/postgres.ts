/** PostgreSQL: an insert that gives way, and a second statement that reads what the first one met. */
import type { Decision } from '../../../../model/names.ts';
import type { Setting } from '../decision-log.ts';
import { library, type Store } from './store.ts';

/** By setting: the values that are wrong, and what goes wrong with them. */
const RISKS: Readonly<Record<string, { readonly wrong: RegExp; readonly risk: string }>> = {
  fsync: { wrong: /^off$/, risk: 'a power failure can lose every decision' },
  synchronous_commit: { wrong: /^off$/, risk: 'a crash forgets the decisions of the last moments' },
  full_page_writes: { wrong: /^off$/, risk: 'a power failure can damage the table of decisions' },
};

export const POSTGRES: Store = {
  title: 'PostgreSQL',
  port: 5432,
  mistakes: {
    'one-statement': 'inserts and reads in one statement, which does not see what a concurrent writer has just written',
  },
  async open(url, id, mistake) {
    const { default: pg } = await library('pg', () => import('pg'));
    const pool = new pg.Pool({ connectionString: url.href, max: 16, connectionTimeoutMillis: 5_000 });
    /** An idle connection has ended; the next call opens another one. */
    pool.on('error', () => {});
    const table = `finality_log_${id}`;
    try {
      await pool.query(
        `CREATE TABLE ${table} (id text, digest text, value text NOT NULL, writer text NOT NULL, PRIMARY KEY (id, digest))`,
      );
    } catch (error) {
      await pool.end();
      throw error;
    }
    const held = async (id: string, digest: string) => {
      const { rows } = await pool.query(`SELECT value, writer FROM ${table} WHERE id = $1 AND digest = $2`, [
        id,
        digest,
      ]);
      return rows[0] as { readonly value: Decision; readonly writer: string } | undefined;
    };
    const INSERT = `INSERT INTO ${table} VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING`;
    const { rows } = await pool.query('SHOW server_version');
    return {
      version: String(rows[0]?.server_version).split(' ')[0] ?? '',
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
      remove: async () => void (await pool.query(`DROP TABLE IF EXISTS ${table}`)),
      async settings() {
        const shown = await pool.query('SELECT name, setting FROM pg_settings WHERE name = ANY($1) ORDER BY name', [
          Object.keys(RISKS),
        ]);
        const replicas = await pool.query(
          `SELECT count(*)::int AS async FROM pg_stat_replication WHERE sync_state = 'async'`,
        );
        return [
          ...shown.rows.map(({ name, setting }) => settingOf(String(name), String(setting))),
          replicasSetting(Number(replicas.rows[0]?.async)),
        ];
      },
      close: () => pool.end(),
    };
  },
};

function settingOf(name: string, value: string): Setting {
  const { wrong, risk } = RISKS[name] ?? {};
  return wrong?.test(value) === true && risk !== undefined
    ? { name, value, risk, remedy: `set ${name} = on` }
    : { name, value };
}

const replicasSetting = (count: number): Setting => ({
  name: 'asynchronous standbys',
  value: String(count),
  ...(count === 0
    ? {}
    : {
        risk: 'one that is promoted forgets the decisions that it has not received, and a second writer wins',
        remedy: 'name them in synchronous_standby_names, or never promote one',
      }),
});
