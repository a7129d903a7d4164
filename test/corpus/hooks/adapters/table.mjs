import pg from 'pg';
import { bodyOf, clientOf, isLive, isOver } from './client.mjs';

export const SCHEMA = 'CREATE TABLE IF NOT EXISTS adapter_orders (key text PRIMARY KEY, state text NOT NULL, hold_id text)';

export const tableHooks = (variant) => ({ providerUrl, databaseUrl }) => {
  const send = clientOf(providerUrl);
  const pool = new pg.Pool({ connectionString: databaseUrl });
  pool.on('error', () => {}).on('connect', (db) => db.on('error', () => {}));
  const find = async (key) => bodyOf(await send('GET', `/references/${key}`)).hold;
  const insert = async (key) =>
    (await pool.query("INSERT INTO adapter_orders VALUES ($1, 'new') ON CONFLICT DO NOTHING", [key])).rowCount;

  async function locked(key, work) {
    const db = await pool.connect();
    try {
      await db.query('BEGIN');
      const [row] = (await db.query('SELECT * FROM adapter_orders WHERE key = $1 FOR UPDATE', [key])).rows;
      const save = (state, id = row.hold_id) =>
        db.query('UPDATE adapter_orders SET state = $2, hold_id = $3 WHERE key = $1', [key, state, id]);
      const answer = await work(row, save);
      await db.query('COMMIT');
      db.release();
      return answer;
    } catch (error) {
      db.release(true);
      throw error;
    }
  }
  async function capture(key, row) {
    const id = row.hold_id ?? (await find(key))?.id;
    if (!id) return 'refused';
    const response = await send('POST', `/holds/${id}/capture`, {}, `${key}-capture`);
    if (isOver(response)) return 'refused';
    if (response.body.error !== 'already_captured') bodyOf(response);
    return 'done';
  }
  async function cancel(key, row) {
    if (variant === 'release-without-hold-id' && !row.hold_id) return;
    const id = row.hold_id ?? bodyOf(await send('POST', `/references/${key}/close`, {}, `${key}-close`)).hold?.id;
    if (id) bodyOf(await send('POST', `/holds/${id}/void`, {}, `${key}-void`));
  }

  return {
    async reserve({ key, act: { account, amount }, seconds }) {
      const inserted = await insert(key);
      return locked(key, async (row, save) => {
        if (row.state === 'released') return 'refused';
        if (variant === 'row-means-reserved' && !inserted && row.state !== 'declined') return 'done';
        const minutes = Math.ceil(seconds / 60);
        const response = await send('POST', '/holds', { reference: key, account, amount, minutes }, key);
        if (response.status === 402) {
          await save('declined');
          return 'refused';
        }
        const { hold } = bodyOf(response);
        if (row.state !== 'posted') await save('held', hold.id);
        return isLive(hold) ? 'done' : 'refused';
      });
    },
    async post({ key }) {
      if (variant === 'mark-before-capture') {
        const claim = "UPDATE adapter_orders SET state = 'posted' WHERE key = $1 AND state = 'held' RETURNING *";
        const [row] = (await pool.query(claim, [key])).rows;
        if (row) return capture(key, row);
      }
      return locked(key, async (row, save) => {
        if (!row || row.state === 'released') return 'refused';
        if (row.state === 'posted') return 'done';
        const answer = await capture(key, row);
        if (answer === 'done') await save('posted');
        return answer;
      });
    },
    async release({ key }) {
      await insert(key);
      const ended = await locked(key, async (row, save) => {
        if (row.state === 'released' || row.state === 'posted') return undefined;
        if (variant !== 'mark-before-void') await cancel(key, row);
        await save('released');
        return row;
      });
      if (variant === 'mark-before-void' && ended) await cancel(key, ended);
      return 'done';
    },
    async lookup({ key }) {
      if (variant !== 'lookup-local') return (await find(key))?.state === 'captured' ? 'done' : 'absent';
      const [row] = (await pool.query('SELECT state FROM adapter_orders WHERE key = $1', [key])).rows;
      return row?.state === 'posted' ? 'done' : 'absent';
    },
    close: () => pool.end(),
  };
};
