// Right hooks on PostgreSQL. POOL says where the pool is opened, and whether `close` ends it.
import pg from 'pg';

const newPool = () => new pg.Pool({ connectionString: process.env.POOL_URL, allowExitOnIdle: true });
const atTheTop = process.env.POOL?.includes('top') ? newPool() : undefined;

export function createHooks() {
  const pool = atTheTop ?? newPool();
  const state = async (sql, key) => (await pool.query(sql, [key])).rows[0]?.state;
  const upsert = (first, later) =>
    `insert into holds values ($1, '${first}') on conflict (key) do update set state = ${later} returning state`;
  const post = "update holds set state = 'posted' where key = $1 and state <> 'released' returning state";
  return {
    reserve: async ({ key }) => ((await state(upsert('held', 'holds.state'), key)) === 'released' ? 'refused' : 'done'),
    post: async ({ key }) => ((await state(post, key)) ? 'done' : 'refused'),
    release: ({ key }) => state(upsert('released', "'released'"), key).then(() => 'done'),
    lookup: async ({ key }) =>
      (await state('select state from holds where key = $1', key)) === 'posted' ? 'done' : 'absent',
    ...(process.env.POOL?.includes('closed') && { close: () => pool.end() }),
  };
}
