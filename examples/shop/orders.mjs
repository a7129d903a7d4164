/** Accepts an order, asks the stock for its goods, and learns later how it has ended. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { change, consume, send } from './messaging.mjs';

const PRICE = 10;

/** A client that retries names the same order, which is then placed already. */
async function place(db, order) {
  const values = [order.id, order.quantity, order.total];
  const placed = await db.query("insert into orders values ($1, $2, $3, 'pending') on conflict do nothing", values);
  if (placed.rowCount === 1) await send(db, 'stock', 'reserve', order);
}

await consume('orders', {
  paid: (db, { id }) => db.query("update orders set state = 'paid' where id = $1", [id]),
  cancelled: (db, { id }) => db.query("update orders set state = 'cancelled' where id = $1", [id]),
});

const server = createServer(async (request, response) => {
  const id = /^\/orders\/([\w-]+)$/.exec(request.url)?.[1];
  if (request.method !== 'POST' || id === undefined) return response.writeHead(404).end();
  const { customer, item, quantity } = (await json(request).catch(() => null)) ?? {};
  if (!Number.isInteger(quantity) || quantity < 1) return response.writeHead(400).end();
  await change((db) => place(db, { id, customer, item, quantity, total: quantity * PRICE }));
  response.writeHead(202).end();
});
server.listen(process.env.PORT);
