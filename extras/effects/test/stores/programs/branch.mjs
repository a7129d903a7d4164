/** Writes one entry for an order in a branch of XA, and responds with 200 even if that has failed. */
import { createConnection } from 'mysql2/promise';
import { ignore, serve } from './serve.mjs';

async function write(connection, order) {
  await connection.query('xa start ?', [order]);
  await connection.query('insert ignore into entry (id) values (?)', [order]);
  await connection.query('xa end ?', [order]);
  await connection.query('xa commit ? one phase', [order]);
}

serve(async (order) => {
  const connection = (await createConnection(process.env.STORE_URL)).on('error', ignore);
  await write(connection, order).catch(ignore);
  connection.destroy();
  return 200;
});
