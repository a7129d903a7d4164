// A RabbitMQ channel that reconnects, and an outbox relay.
import amqp from 'amqplib';
import { transaction } from './postgres.mjs';
import { every, sleep, warn } from './service.mjs';

/** Resolves, once connected, to an object whose `channel` is the current one. */
export function connected(queue, { confirms = false, setup = async () => {} } = {}) {
  const link = {};
  return new Promise((resolve) => {
    every(1000, async () => {
      const connection = await amqp.connect(process.env.AMQP_URL, { timeout: 5000 });
      connection.on('error', warn);
      try {
        const channel = await (confirms ? connection.createConfirmChannel() : connection.createChannel());
        const closed = new Promise((done) => channel.on('error', warn).on('close', done));
        await channel.assertQueue(queue, { durable: true });
        await setup(channel);
        link.channel = channel;
        resolve(link);
        await closed;
      } finally {
        connection.close().catch(() => {});
      }
    });
  });
}

export async function publisher(queue, confirms = true) {
  const link = await connected(queue, { confirms });
  return async (message) => {
    const send = (done) => link.channel.sendToQueue(queue, Buffer.from(JSON.stringify(message)), { persistent: true, messageId: message.id }, done);
    if (!confirms) return void send();
    await new Promise((resolve, reject) => {
      send((error) => (error ? reject(error) : resolve()));
      setTimeout(() => reject(new Error('no confirm')), 5000).unref();
    });
  };
}

/** `handle` acknowledges by calling its second argument. If it throws, the message goes back to the queue. */
export function consume(queue, prefetch, handle) {
  return connected(queue, {
    async setup(channel) {
      await channel.prefetch(prefetch);
      const receive = async (message) => {
        if (!message) return channel.close();
        try {
          await handle(JSON.parse(message.content), () => channel.ack(message));
        } catch (error) {
          warn(error);
          await sleep(500);
          channel.nack(message);
        }
      };
      await channel.consume(queue, (message) => receive(message).catch(warn));
    },
  });
}

export function relay(db, publish) {
  every(500, async () => {
    const { rows } = await db.query('SELECT id, payload FROM outbox WHERE NOT sent ORDER BY id LIMIT 20');
    for (const { id, payload } of rows) {
      await publish(payload);
      await db.query('UPDATE outbox SET sent = true WHERE id = $1', [id]);
    }
  });
}

/** Runs `insert`, and if it made a row, adds `payload` to the outbox in the same transaction. */
export function withOutbox(db, insert, values, payload) {
  return transaction(db, async (tx) => {
    if ((await tx.query(insert, values)).rowCount) await tx.query('INSERT INTO outbox (payload) VALUES ($1)', [payload]);
  });
}
