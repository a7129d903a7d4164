// An order that is not paid within 30 s is canceled. The bug: a payment that is reported later is not refunded.
import amqp from 'amqplib';
import { count, FIXED, ROLE, redis, serve } from './lib.mjs';

const connection = await amqp.connect('amqp://bus', { noDelay: true });
connection.on('close', () => process.exit(1));
const channel = await connection.createConfirmChannel();
for (const queue of ['charge', 'charged', 'refund']) await channel.assertQueue(queue);

function publish(queue, order) {
  channel.sendToQueue(queue, Buffer.from(order));
  return channel.waitForConfirms();
}
const consume = (queue, handle) =>
  channel.consume(queue, (message) => handle(String(message.content)).then(() => channel.ack(message)));

if (ROLE === 'shop') {
  /** The first decision stands. */
  const decide = async (order, revenue) => (await redis('SET', `revenue:${order}`, revenue, 'NX', 'GET')) ?? revenue;
  await consume('charged', async (order) => {
    if ((await decide(order, '10')) === '0' && FIXED) await publish('refund', order);
  });
  serve({
    async 'POST /pay'(order) {
      await publish('charge', order);
      setTimeout(() => decide(order, '0'), 30_000);
    },
    'GET /revenue': (order) => count(`revenue:${order}`),
  });
} else {
  await consume('charge', (order) => redis('SET', `balance:${order}`, -10, 'NX').then(() => publish('charged', order)));
  await consume('refund', (order) => redis('SET', `balance:${order}`, 0));
  serve({ 'GET /balance': (order) => count(`balance:${order}`) });
}
