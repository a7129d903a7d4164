// A suite of right hooks on PostgreSQL. When a connection breaks, the hooks call `onError`.
import { describeConformance } from 'composite-finality';
import pg from 'pg';

const RESERVE = "INSERT INTO holds VALUES ($1, 'held') ON CONFLICT (key) DO UPDATE SET key = $1 RETURNING state";
const POST = "UPDATE holds SET state = 'posted' WHERE key = $1 AND state <> 'released' RETURNING state";
const RELEASE = "INSERT INTO holds VALUES ($1, 'released') ON CONFLICT (key) DO UPDATE SET state = 'released'";
const LOOKUP = 'SELECT state FROM holds WHERE key = $1';

export function describeWallet(runner, onError) {
  function createHooks({ databaseUrl }) {
    const pool = new pg.Pool({ connectionString: databaseUrl });
    pool.on('error', onError).on('connect', (client) => client.on('error', onError));
    const stateAfter = async (sql, key) => (await pool.query(sql, [key])).rows[0]?.state;
    return {
      reserve: async ({ key }) => ((await stateAfter(RESERVE, key)) === 'released' ? 'refused' : 'done'),
      post: async ({ key }) => ((await stateAfter(POST, key)) === 'posted' ? 'done' : 'refused'),
      release: ({ key }) => stateAfter(RELEASE, key).then(() => 'done'),
      lookup: async ({ key }) => ((await stateAfter(LOOKUP, key)) === 'posted' ? 'done' : 'absent'),
      close: () => pool.end(),
    };
  }
  describeConformance('hooks', createHooks, {
    ...runner,
    database: process.env.DATABASE_URL,
    cases: ['hooks-reserve-statements'],
  });
}
