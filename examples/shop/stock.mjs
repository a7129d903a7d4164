/** Reserves the goods of an order and asks for its payment. If that is declined, it puts the goods back. */
import { consume, once, send } from './messaging.mjs';

async function reserve(db, order) {
  const taken = await db.query('update stock set available = available - $2 where item = $1 and available >= $2', [
    order.item,
    order.quantity,
  ]);
  if (taken.rowCount === 1) await send(db, 'payment', 'charge', order);
  else await send(db, 'orders', 'cancelled', order);
}

async function release(db, order) {
  await db.query('update stock set available = available + $2 where item = $1', [order.item, order.quantity]);
  await send(db, 'orders', 'cancelled', order);
}

await consume('stock', { reserve: once('reserve', reserve), release: once('release', release) });
