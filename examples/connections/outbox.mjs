/** An outbox in PostgreSQL, and its relay to RabbitMQ. With STYLE=wrong, the relay does not wait for the broker's confirmation. */
import { setTimeout as sleep } from 'node:timers/promises';
import amqp from 'amqplib';
import pg from 'pg';
import { IS_WRONG, serve } from './serve.mjs';

const ignore = () => {};
const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));

async function relayOn(connection) {
  const channel = (await connection.createConfirmChannel()).on('error', ignore);
  for (;;) {
    for (const { id } of (await pool.query('select id from outbox where not sent')).rows) {
      const confirmed = new Promise((resolve) => channel.publish('amq.topic', id, Buffer.from(id), {}, resolve));
      const error = IS_WRONG ? undefined : await confirmed;
      if (error) throw error;
      await pool.query('update outbox set sent = true where id = $1', [id]);
    }
    await sleep(100);
  }
}

serve(async (_, order) => {
  await pool.query('insert into outbox values ($1) on conflict do nothing', [order]);
  return { status: 201 };
});
for (;;) {
  const connection = await amqp.connect(process.env.AMQP_URL).catch(ignore);
  if (connection !== undefined)
    await relayOn(connection.on('error', ignore)).catch(() => connection.close().catch(ignore));
  await sleep(100);
}
