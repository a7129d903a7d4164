// Three services on the client library of NATS, with pull consumers. The shop publishes an order, the wallet debits it, and the clerk
// books it. A message that fails comes again after the default of 30 seconds. The bug: the wallet debits at every delivery.
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { addOnce, count, FIXED, ROLE, redis, serve } from './lib.mjs';

const connection = await connect({ servers: process.env.NATS_URL, reconnect: false });
connection.closed().then(() => process.exit(1));
const [client, manager] = [jetstream(connection), await jetstreamManager(connection)];
const publish = (subject, order) => client.publish(subject, order, { msgID: order });

async function consume(name, handle) {
  await manager.streams.add({ name, subjects: [name] });
  await manager.consumers.add(name, { durable_name: name, ack_policy: 'explicit' });
  const consumer = await client.consumers.get(name, name);
  const callback = (message) =>
    void handle(message.string()).then(
      () => message.ack(),
      () => {},
    );
  await consumer.consume({ callback });
}

if (ROLE === 'shop')
  serve({ 'POST /pay': (order) => publish('orders', order), 'GET /revenue': (order) => count(`revenue:${order}`) });

if (ROLE === 'wallet') {
  await consume('orders', async (order) => {
    await (FIXED ? addOnce(`balance:${order}`, -10, `seen:${order}`) : redis('DECRBY', `balance:${order}`, 10));
    await publish('debits', order);
  });
  serve({ 'GET /balance': (order) => count(`balance:${order}`) });
}

if (ROLE === 'clerk') await consume('debits', (order) => redis('SET', `revenue:${order}`, 10));
