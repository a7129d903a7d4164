import mysql from 'mysql2/promise';
import { Refusal, repaired, serve } from '../shared/service.mjs';

const pool = mysql.createPool({ uri: process.env.DATABASE_URL, connectionLimit: 8, connectTimeout: 5000 });

/** `work` gets the state of the locked trade and returns the next one. */
const route = (work) => async (order) => {
  const connection = await pool.getConnection();
  const query = async (sql, values) => (await connection.query({ sql, timeout: 10_000 }, values))[0];
  const add = async (account, amount) => {
    const sql = 'UPDATE accounts SET balance = balance + ? WHERE id = ? AND balance + ? >= 0';
    if (!(await query(sql, [amount, account, amount])).affectedRows) throw new Refusal('not enough money');
  };
  try {
    await query('BEGIN');
    await query("INSERT INTO trades VALUES (?, ?, 'new') ON DUPLICATE KEY UPDATE id = id", [order.id, order.price]);
    const [{ state }] = await query('SELECT state FROM trades WHERE id = ? FOR UPDATE', [order.id]);
    await query('UPDATE trades SET state = ? WHERE id = ?', [await work(state, order, add), order.id]);
    await query('COMMIT');
    connection.release();
    return [200, {}];
  } catch (error) {
    connection.destroy();
    throw error;
  }
};

serve({
  'POST /try': route(async (state, order, add) => {
    if (state === 'cancelled') throw new Refusal(state);
    if (state !== 'new') return state;
    await add(order.customer, -order.price);
    return 'tried';
  }),
  'POST /confirm': route(async (state, order, add) => {
    if (state === 'tried') await add('shop', order.price);
    else if (state !== 'confirmed') throw new Refusal(state);
    return 'confirmed';
  }),
  'POST /cancel': route(async (state, order, add) => {
    if (state === 'confirmed') throw new Refusal(state);
    if (repaired ? state === 'tried' : state !== 'cancelled') await add(order.customer, order.price);
    return 'cancelled';
  }),
});
