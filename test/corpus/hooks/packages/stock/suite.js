// Hooks on knex and MariaDB, and the options that the guide gives for SQL that reads the time. VARIANT chooses a design or a bug of plan.json.
import knex from 'knex';

const is = (variant) => process.env.VARIANT === variant;
const connect = (connection) => knex({ client: 'mysql2', connection, pool: { min: 0, max: 10 } });
const idOf = (key) => (is('key-cut-to-column') ? `checkout-${key}`.slice(0, 32) : key);

export function createHooks({ databaseUrl }) {
  const db = connect(databaseUrl);

  async function transaction(work) {
    for (let attempt = 1; ; attempt++) {
      try {
        return await db.transaction(work);
      } catch (error) {
        if (attempt === 3 || error.code !== 'ER_LOCK_DEADLOCK') throw error;
      }
    }
  }

  /** The locked row of the key, which is made from `fresh` if there is none. */
  async function rowOf(trx, id, fresh) {
    await trx('reservations').insert({ id, ...fresh }).onConflict('id').merge(['id']);
    return trx('reservations').where({ id }).forUpdate().first();
  }

  async function giveBack(trx, { id, sku, quantity }, condition = { state: 'held' }) {
    const changed = await trx('reservations').where({ id, ...condition }).update({ state: 'released' });
    if (changed) await trx('items').where({ sku }).increment('available', quantity);
  }

  const overdue = () => db('reservations').where({ state: 'held' }).where('expires_at', '<', db.fn.now());
  async function flagOverdue() {
    for (const { id } of await overdue().where({ flagged: false })) await db('reservations').where({ id }).update({ flagged: true });
  }
  const job = setInterval(() => flagOverdue().catch(() => {}), 60_000);

  return {
    async reserve({ key, act: { sku, quantity } }) {
      if (is('expiry-in-sql')) for (const row of await overdue().where({ sku })) await transaction((trx) => giveBack(trx, row));
      return transaction(async (trx) => {
        const id = idOf(key);
        const { state } = await rowOf(trx, id, { sku, quantity, state: 'new', expires_at: db.raw('NOW() + INTERVAL 15 MINUTE') });
        if (state !== 'new') return state === 'held' || state === 'shipped' ? 'done' : 'refused';
        const taken = await trx('items').where({ sku }).where('available', '>=', quantity).decrement('available', quantity);
        await trx('reservations').where({ id }).update({ state: taken ? 'held' : 'declined' });
        return taken ? 'done' : 'refused';
      });
    },

    async post({ key }) {
      const id = idOf(key);
      await db('reservations').where({ id, state: 'held' }).update({ state: 'shipped' });
      return (await db('reservations').where({ id }).first())?.state === 'shipped' ? 'done' : 'refused';
    },

    async release({ key }) {
      const id = idOf(key);
      const seen = is('status-checked-outside-lock') && (await db('reservations').where({ id }).first());
      if (seen?.state === 'held') await transaction((trx) => giveBack(trx, seen, {}));
      else await transaction(async (trx) => giveBack(trx, await rowOf(trx, id, { state: 'released' })));
      return 'done';
    },

    async lookup({ key }) {
      try {
        return (await db('reservations').where({ id: idOf(key) }).first())?.state === 'shipped' ? 'done' : 'absent';
      } catch (error) {
        if (is('lookup-error-is-not-posted')) return 'absent';
        throw error;
      }
    },

    close() {
      clearInterval(job);
      return db.destroy();
    },
  };
}

let books;
export const close = () => books?.destroy();

export const options = {
  database: {
    kind: 'mysql',
    async setup({ databaseUrl }) {
      books = connect(databaseUrl);
      await books.schema.createTable('items', (table) => {
        table.string('sku', 100).primary();
        table.integer('available').notNullable();
      });
      await books.schema.createTable('reservations', (table) => {
        table.string('id', 32).primary();
        table.string('sku', 100).index();
        table.integer('quantity');
        table.string('state', 10).notNullable();
        table.datetime('expires_at');
        table.boolean('flagged').defaultTo(false);
      });
    },
  },
  ledger: {
    open: ({ account, funds }) => books('items').insert({ sku: account, available: funds }),
    async balance({ account: sku }) {
      const sum = (state) => books('reservations').where({ sku, state }).sum('quantity');
      return books('items').where({ sku }).first({ free: 'available', held: sum('held'), paid: sum('shipped') });
    },
    act: ({ account, amount }) => ({ sku: account, quantity: amount }),
  },
};
