/**
 * What the three services share: a database of their own, and messages that are sent and handled with its transactions.
 *
 * No error is caught. If a connection breaks, the service exits, and carries on from its database when it is started again.
 */
import amqp from 'amqplib';
import pg from 'pg';

const inboxOf = (service) => `${service}-inbox`;

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 0 });
const bus = await amqp.connect(process.env.BUS_URL, { noDelay: true });
bus.on('close', () => process.exit(1));
const channel = await bus.createConfirmChannel();
for (const service of ['orders', 'stock', 'payment']) await channel.assertQueue(inboxOf(service), { durable: true });

/** The last process may have died between a commit and its messages. */
await publishOutbox();

/** Does the work in one transaction, and then publishes what it has sent. */
export async function change(work) {
  const db = await pool.connect();
  await db.query('begin');
  await work(db);
  await db.query('commit');
  db.release();
  await publishOutbox();
}

/** The message goes into the outbox, so it is published only if the transaction commits. */
export async function send(db, service, type, order) {
  await db.query('insert into outbox (queue, message) values ($1, $2)', [inboxOf(service), { type, order }]);
}

/** Calls the handler for the type of each message. Until that has committed, the broker would deliver the message again. */
export async function consume(service, handlers) {
  await channel.prefetch(1);
  await channel.consume(inboxOf(service), async (delivery) => {
    const { type, order } = JSON.parse(delivery.content);
    await change((db) => handlers[type](db, order));
    channel.ack(delivery);
  });
}

/** A message can come twice. This makes a handler that does its step only once for each order. */
export function once(step, handler) {
  return async (db, order) => {
    const noted = await db.query('insert into steps values ($1, $2) on conflict do nothing', [order.id, step]);
    if (noted.rowCount === 1) await handler(db, order);
  };
}

/** A message leaves the outbox only when the broker has confirmed it. So it may be published twice, but is never lost. */
async function publishOutbox() {
  const { rows } = await pool.query('select id, queue, message from outbox order by id');
  for (const { id, queue, message } of rows) {
    channel.sendToQueue(queue, Buffer.from(JSON.stringify(message)), { persistent: true });
    await channel.waitForConfirms();
    await pool.query('delete from outbox where id = $1', [id]);
  }
}
