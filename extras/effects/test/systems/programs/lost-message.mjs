// A shop tells its wallet of each payment through a stream. BUG chooses how a message gets lost, and FIXED=1 repairs each.
//   paid-already: the shop books first, and does not publish again for an order that it has booked.
//   acks-first:   the wallet acknowledges a message before it has debited.
//   rejects:      the wallet rejects a message for good after an error of its store.
import { addOnce, consume, count, FIXED, publish, ROLE, serve } from './lib.mjs';

const BUG = FIXED ? undefined : process.env.BUG;

if (ROLE === 'wallet') {
  await consume('debits', ({ order }) => addOnce(`balance:${order}`, -10, `seen:${order}`), 'file', BUG);
  serve({ 'GET /balance': (order) => count(`balance:${order}`) });
}

if (ROLE === 'shop')
  serve({
    async 'POST /pay'(order) {
      const isNew = await addOnce(`revenue:${order}`, 10, `paid:${order}`);
      if (isNew || BUG !== 'paid-already') await publish('debits', { order });
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
