// Right hooks that die of a cut connection, each in another way. That is a kill of the hooks, and no failure of the test.
const { describeConformance } = require('composite-finality');
const { Pool } = require('pg');

const SCHEMA = 'CREATE TABLE holds (key text PRIMARY KEY, state text NOT NULL)';
const RESERVE = "INSERT INTO holds VALUES ($1, 'held') ON CONFLICT (key) DO UPDATE SET key = $1 RETURNING state";
const POST = "UPDATE holds SET state = 'posted' WHERE key = $1 AND state <> 'released' RETURNING state";
const RELEASE = "INSERT INTO holds VALUES ($1, 'released') ON CONFLICT (key) DO UPDATE SET state = 'released'";
const LOOKUP = 'SELECT state FROM holds WHERE key = $1';

const database = {
  kind: 'postgres',
  async setup({ databaseUrl }) {
    const pool = new Pool({ connectionString: databaseUrl });
    await pool.query(SCHEMA);
    await pool.end();
  },
};

const DEATHS = {
  exception(error) {
    process.nextTick(() => {
      throw error;
    });
  },
  rejection: (error) => void Promise.reject(error),
  exit: () => process.exit(1),
};

describe.each(Object.entries(DEATHS))('death by %s', (name, death) => {
  const die = jest.fn(death);
  function createHooks({ databaseUrl }) {
    const pool = new Pool({ connectionString: databaseUrl });
    pool.on('connect', (client) => client.on('error', die));
    const stateAfter = async (sql, key) => (await pool.query(sql, [key])).rows[0]?.state;
    return {
      reserve: async ({ key }) => ((await stateAfter(RESERVE, key)) === 'released' ? 'refused' : 'done'),
      post: async ({ key }) => ((await stateAfter(POST, key)) === 'posted' ? 'done' : 'refused'),
      release: ({ key }) => stateAfter(RELEASE, key).then(() => 'done'),
      lookup: async ({ key }) => ((await stateAfter(LOOKUP, key)) === 'posted' ? 'done' : 'absent'),
      close: () => pool.end(),
    };
  }
  describeConformance('hooks', createHooks, { describe, it, name, database, cases: ['hooks-post-statements'] });
  it('has happened', () => expect(die).toHaveBeenCalled());
});
