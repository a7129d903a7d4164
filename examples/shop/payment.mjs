/** Takes the price of an order from the customer's account. With STYLE=wrong, it expects that each message comes only once. */
import { consume, once, send } from './messaging.mjs';

const IS_WRONG = process.env.STYLE === 'wrong';

async function charge(db, order) {
  const debited = await db.query('update accounts set balance = balance - $2 where customer = $1 and balance >= $2', [
    order.customer,
    order.total,
  ]);
  if (debited.rowCount === 1) await send(db, 'orders', 'paid', order);
  else await send(db, 'stock', 'release', order);
}

await consume('payment', { charge: IS_WRONG ? charge : once('charge', charge) });
