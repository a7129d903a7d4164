/**
 * A client of the broker in `../line-broker.ts`, by its first argument:
 * - `outbox` serves, and relays its outbox in PostgreSQL. With the style `hasty`, it does not wait for the broker's confirmation.
 * - `consumer` serves, and writes an entry for each message that the broker pushes. With `hasty`, it asks for no redelivery.
 * - `send ORDER` publishes once, and exits with 1 if the connection breaks. With `hasty`, it exits with 0 then.
 * - `list ORDER` prints the messages that the broker has.
 */
import { connect } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { ignore, STYLE, serve } from './serve.mjs';

const [role, argument] = process.argv.slice(2);
const open = () => connect(process.env.BROKER_PORT, '127.0.0.1').on('error', ignore);
/** With HIDES, no order's id is seen on the wire, as under TLS. */
const onWire = (order) => (process.env.HIDES ? Buffer.from(order).toString('hex') : order);

const ask = (line) =>
  new Promise((resolve, reject) => {
    const socket = open().on('close', () => reject(new Error('the connection closed')));
    socket.once('data', (text) => resolve(String(text), socket.end())).write(`${line}\n`);
  });

async function database() {
  const { default: pg } = await import('pg');
  const pool = new pg.Pool({ connectionString: process.env.STORE_URL });
  return pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));
}

async function outbox() {
  const pool = await database();
  const relay = async () => {
    for (const { id } of (await pool.query('select id from entry where not sent')).rows) {
      if (STYLE === 'hasty') open().end(`publish ${id}\n`);
      else await ask(`publish ${id}`);
      await pool.query('update entry set sent = true where id = $1', [id]);
    }
  };
  if (process.env.INBOX) setInterval(() => ask(`list ${process.env.INBOX}`).catch(ignore), 50);
  serve((order) => pool.query('insert into entry values ($1) on conflict do nothing', [order]).then(() => 201));
  for (;;)
    await relay()
      .catch(ignore)
      .then(() => sleep(Number(process.env.PERIOD_MS ?? 100)));
}

async function consumer() {
  const pool = await database();
  serve((order) => ask(`publish ${order}`).then(() => 201));
  for (;;) {
    const socket = open();
    const lines = createInterface(socket).on('error', ignore);
    lines.on('line', (order) => {
      const written = pool.query('insert into entry values ($1) on conflict do nothing', [order]);
      written.then(
        () => socket.write('ack\n'),
        () => socket.destroy(),
      );
    });
    socket.write(STYLE === 'hasty' ? 'subscribe once\n' : 'subscribe\n');
    await new Promise((resolve) => socket.on('close', resolve));
    await sleep(50);
  }
}

if (role === 'outbox') await outbox();
if (role === 'consumer') await consumer();
if (role === 'send') await ask(`publish ${onWire(argument)}`).catch(() => process.exit(STYLE === 'hasty' ? 0 : 1));
if (role === 'list') process.stdout.write(await ask(`list ${onWire(argument)}`));
