/** RabbitMQ behind its wire, with amqplib as the program. */
import { once } from 'node:events';
import { connect } from 'amqplib';
import { expect, test } from 'vitest';
import { processesOfDataDir } from '../../../../conformance/io/launch/process.ts';
import { readProcFile } from '../../../../conformance/io/launch/tree.ts';
import { connected, consumed, ordersChannel, purgedCount } from './amqp-client.ts';
import { brokerFixture, lose, loseReply, until } from './fixture.ts';

const fixture = brokerFixture('rabbitmq', { isContained: true });
const { seen, atNext } = fixture;
const BODY = Buffer.from('paid');

test('publications, deliveries and acknowledgements have their subjects', async () => {
  const channel = await ordersChannel(fixture);
  await channel.assertExchange('shop', 'topic');
  await channel.bindQueue('orders', 'shop', 'order.*');
  channel.publish('shop', 'order.paid', BODY, { userId: 'anyone' });
  await until(async () => (await channel.checkQueue('orders')).messageCount === 1);
  channel.nack((await channel.get('orders')) || expect.unreachable());
  const messages = await consumed(channel, 'orders');
  await until(() => messages.length === 1);
  channel.ackAll();
  await channel.checkQueue('orders');
  expect(seen).toEqual([
    'publish shop order.paid',
    'get orders',
    'nack orders',
    'deliver orders again',
    'ack orders again',
  ]);
});

test('generated names are shown as "reply"', async () => {
  const channel = await ordersChannel(fixture);
  const { queue } = await channel.assertQueue('', { exclusive: true });
  const replies = await consumed(channel, queue, true);
  const directReplies = await consumed(channel, 'amq.rabbitmq.reply-to', true);
  await channel.consume('orders', (request) => channel.sendToQueue(request?.properties.replyTo, BODY), { noAck: true });
  channel.sendToQueue('orders', BODY, { replyTo: queue });
  await until(() => replies.length === 1);
  channel.sendToQueue('orders', BODY, { replyTo: 'amq.rabbitmq.reply-to' });
  await until(() => directReplies.length === 1);
  const call = ['publish orders', 'deliver orders', 'publish reply', 'deliver reply'];
  expect(seen).toEqual([...call, ...call]);
});

test('large messages of several channels arrive whole', async () => {
  const connection = await connected(fixture);
  const messages = await consumed(await ordersChannel(fixture), 'orders', true);
  const bodies = ['a', 'b', 'c'].map((letter) => Buffer.alloc(3_000_000, letter));
  const channels = await Promise.all(bodies.map(() => connection.createChannel()));
  for (const [index, body] of bodies.entries()) channels[index]?.sendToQueue('orders', body);
  await until(() => messages.length === bodies.length);
  expect(bodies.every((body) => messages.some(({ content }) => content.equals(body)))).toBe(true);
});

test('a lost publication takes those behind it along', async () => {
  const channel = await ordersChannel(fixture);
  void atNext('publish', lose);
  channel.sendToQueue('orders', BODY);
  channel.sendToQueue('orders', BODY);
  await new Promise((resolve) => channel.on('close', resolve));
  expect([await purgedCount(fixture), seen]).toEqual([0, ['publish orders']]);
});

test('a publication whose confirm is lost has arrived', async () => {
  const channel = await (await connected(fixture)).createConfirmChannel();
  await channel.assertQueue('orders');
  void atNext('publish', loseReply);
  channel.sendToQueue('orders', BODY, { persistent: true });
  await expect(channel.waitForConfirms()).rejects.toThrow();
  expect(await purgedCount(fixture)).toBe(1);
});

test.each([
  ['a queue', '', 1],
  ['an exchange that does not exist', 'absent', 0],
])('an unheard publication to %s is dealt with while a delivery is held', async (_, exchange, count) => {
  const channel = await ordersChannel(fixture);
  await channel.assertQueue('other');
  await consumed(channel, 'other');
  const held = atNext('deliver', async () => {
    const published = atNext('publish', ({ send }) => send(false));
    channel.publish(exchange, 'orders', BODY);
    await published;
  });
  channel.sendToQueue('other', BODY);
  await held;
  expect(await purgedCount(fixture)).toBe(count);
});

test.each(['deliver', 'ack'])('after a lost "%s", the broker delivers again', async (verb) => {
  const channel = await ordersChannel(fixture);
  await channel.consume('orders', (message) => message && channel.ack(message));
  const lost = atNext(verb, lose);
  channel.sendToQueue('orders', BODY);
  await lost;
  const messages = await consumed(await ordersChannel(fixture), 'orders');
  await until(() => messages.length === 1);
  expect(seen.at(-1)).toBe('deliver orders again');
});

test('restore removes waiting messages, and leaves queues and consumers', async () => {
  const channel = await ordersChannel(fixture);
  const { queue } = await channel.assertQueue('', { exclusive: true });
  const replies = await consumed(channel, queue, true);
  await channel.assertQueue('quorum', { arguments: { 'x-queue-type': 'quorum' } });
  await channel.assertQueue('deleted');
  await fixture.broker.keep();
  await channel.deleteQueue('deleted');
  for (const name of ['orders', 'quorum']) channel.sendToQueue(name, BODY);
  await until(async () => (await channel.checkQueue('quorum')).messageCount === 1);
  expect(await fixture.broker.restore()).toBe(true);
  expect([await channel.get('orders'), await channel.get('quorum')]).toEqual([false, false]);
  channel.sendToQueue(queue, BODY);
  await until(() => replies.length === 1);
});

test('restore refuses while a delivery is unacknowledged', async () => {
  const channel = await ordersChannel(fixture);
  const messages = await consumed(channel, 'orders');
  await fixture.broker.keep();
  channel.sendToQueue('orders', BODY);
  await until(() => messages.length === 1);
  expect(await fixture.broker.restore()).toBe(false);
  channel.ackAll();
  await channel.checkQueue('orders');
  expect(await fixture.broker.restore()).toBe(true);
});

test.each([
  ['an exclusive queue without a consumer', { exclusive: true }],
  ['a stream', { arguments: { 'x-queue-type': 'stream' } }],
])('restore refuses if there is %s', async (_, options) => {
  await fixture.broker.keep();
  await (await ordersChannel(fixture)).assertQueue('special', options);
  expect(await fixture.broker.restore()).toBe(false);
});

test('restore refuses if the system has started with a message', async () => {
  const channel = await ordersChannel(fixture);
  channel.sendToQueue('orders', BODY);
  await until(async () => (await channel.checkQueue('orders')).messageCount === 1);
  await fixture.broker.keep();
  expect(await fixture.broker.restore()).toBe(false);
});

test('clear leaves no queue and no exchange', async () => {
  const before = await ordersChannel(fixture);
  await before.assertExchange('shop', 'topic');
  await before.checkExchange('amq.topic');
  await before.assertQueue('own', { exclusive: true });
  await fixture.broker.clear();
  /** A declaration with other properties would fail if the first were still there. */
  const after = await (await connected(fixture)).createChannel();
  await after.assertExchange('shop', 'fanout');
  await after.assertQueue('orders', { maxLength: 1 });
  await after.assertQueue('own', { maxLength: 1 });
});

test('a client that wants heartbeats gets them while its own are held', async () => {
  const connection = await connect(`amqp://127.0.0.1:${fixture.port}?heartbeat=1`);
  const channel = await connection.createChannel();
  await channel.assertQueue('orders');
  const held = atNext('publish', async ({ send }) => {
    await once(AbortSignal.timeout(4_000), 'abort');
    await send(true);
  });
  channel.sendToQueue('orders', BODY);
  await held;
  expect((await channel.purgeQueue('orders')).messageCount).toBe(1);
  await connection.close();
});

test('a restart keeps only what is durable, and a connection waits for it', async () => {
  const channel = await (await connected(fixture)).createConfirmChannel();
  await channel.assertQueue('orders');
  await channel.assertQueue('earlier');
  await fixture.broker.keep();
  channel.sendToQueue('earlier', BODY, { persistent: true });
  await channel.waitForConfirms();
  expect(await fixture.broker.restore()).toBe(true);
  for (const persistent of [true, false]) channel.sendToQueue('orders', BODY, { persistent });
  await channel.waitForConfirms();
  const closed = new Promise((resolve) => channel.on('close', resolve));
  const restarted = atNext('deliver', () => fixture.broker.restart());
  await consumed(channel, 'orders').catch(() => {});
  await closed;
  expect([await purgedCount(fixture), await purgedCount(fixture, 'earlier')]).toEqual([1, 0]);
  await restarted;
  expect(await fixture.broker.restore()).toBe(true);
});

test('it has looked up no name, and leaves no process', async () => {
  const [, folder = ''] = /FINALITY_DATA_DIR=([^\0]+)/.exec(readProcFile(`${fixture.broker.pids[0]}/environ`)) ?? [];
  const pids = processesOfDataDir(folder);
  const names = pids.map((pid) => readProcFile(`${pid}/comm`).trim());
  expect(names.toSorted()).toEqual(['beam.smp', 'epmd', 'erl_child_setup']);
  await fixture.broker.close();
  await until(() => pids.every((pid) => readProcFile(`${pid}/cmdline`) === ''));
  expect(fixture.lookups).toEqual([]);
});
