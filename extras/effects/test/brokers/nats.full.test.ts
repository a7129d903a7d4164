/** NATS behind its wire, with the official client as the program. */
import { jetstreamManager, StorageType } from '@nats-io/jetstream';
import { headers, nkeyAuthenticator, nkeys } from '@nats-io/transport-node';
import { expect, test } from 'vitest';
import { newBroker } from '../../../../extras/effects/brokers/index.ts';
import { machineNetwork } from '../../../../extras/effects/sandbox/network.ts';
import { brokerFixture, lose, loseReply, temporaryFolder, until } from './fixture.ts';
import { connected, publish, pull, storedCount, withStream } from './nats-client.ts';

const fixture = brokerFixture('nats');
const parent = temporaryFolder();
const { seen, atNext } = fixture;

test.each([
  ['a password', { user: 'anyone', pass: 'anything' }],
  ['a token', { token: 'anything' }],
  ['a key', { authenticator: nkeyAuthenticator(nkeys.createUser().getSeed()) }],
])('a client with %s connects, and hears of no other address', async (_, options) => {
  const connection = await connected(fixture, options);
  await connection.flush();
  expect(connection.info).not.toHaveProperty('connect_urls');
});

test.each(['_INBOX', 'answers'])('a request and its response to %s are both messages', async (inboxPrefix) => {
  const service = await connected(fixture);
  service.subscribe('price', { callback: (_, request) => void request.respond(request.headers?.get('item')) });
  await service.flush();
  const withItem = headers();
  withItem.set('item', 'book');
  const client = await connected(fixture, { inboxPrefix });
  const response = await client.request('price', '', { headers: withItem, timeout: 120_000 });
  expect(response.string()).toBe('book');
  expect(seen).toEqual(['publish price', 'deliver price', 'publish reply', 'deliver reply']);
});

test("the server's own responses are no deliveries", async () => {
  const connection = await withStream(fixture);
  await expect(connection.request('nobody', '', { timeout: 120_000 })).rejects.toThrow('no responders');
  await publish(connection);
  const message = await pull(connection);
  message.working();
  message.nak();
  (await pull(connection)).term();
  await connection.flush();
  expect(seen).toEqual([
    'publish nobody',
    'publish order.paid',
    'deliver order.paid',
    'nack order.paid',
    'deliver order.paid again',
    'reject order.paid again',
  ]);
});

test.each([
  ['is lost', lose, 0],
  ['loses its reply', loseReply, 1],
])('a publication %s', async (_, deal, count) => {
  const connection = await withStream(fixture);
  void atNext('publish', deal);
  await expect(publish(connection)).rejects.toThrow();
  await until(async () => (await storedCount(fixture)) === count);
});

test('a lost delivery comes again', async () => {
  const first = await withStream(fixture);
  await publish(first);
  const lost = atNext('deliver', lose);
  pull(first).catch(() => {});
  await lost;
  expect((await pull(await connected(fixture))).redelivered).toBe(true);
});

test('far more than the backlog of a wire passes whole', async () => {
  const [publisher, subscriber] = [await connected(fixture), await connected(fixture)];
  const subscription = subscriber.subscribe('bulk', { callback: () => {} });
  await subscriber.flush();
  for (let count = 0; count < 40; count++) publisher.publish('bulk', Buffer.alloc(500_000));
  await until(() => subscription.getReceived() === 40);
});

test('restore purges the streams, unless a delivery is unacknowledged', async () => {
  const connection = await withStream(fixture);
  await fixture.broker.keep();
  await publish(connection);
  await publish(connection);
  const message = await pull(connection);
  expect(await fixture.broker.restore()).toBe(false);
  await message.ackAck();
  await until(() => fixture.broker.restore());
  expect(await storedCount(fixture)).toBe(0);
  await publish(connection);
  expect((await pull(connection)).seq).toBe(3);
});

test('restore refuses if a stream remembers the id of a message', async () => {
  const connection = await withStream(fixture);
  await fixture.broker.keep();
  await publish(connection, 'order-1');
  expect(await fixture.broker.restore()).toBe(false);
});

test('restore refuses if the system has started with a message', async () => {
  await publish(await withStream(fixture));
  await fixture.broker.keep();
  expect(await fixture.broker.restore()).toBe(false);
});

test('a restart keeps only a stream in a file, and clear removes that too', async () => {
  const connection = await withStream(fixture);
  const before = await jetstreamManager(connection);
  await before.streams.add({ name: 'MEMORY', subjects: ['memory'], storage: StorageType.Memory });
  await publish(connection);
  const restarted = fixture.broker.restart();
  const streamNames = async () => (await jetstreamManager(await connected(fixture))).streams.names().next();
  await connection.closed();
  expect([await streamNames(), await storedCount(fixture)]).toEqual([['ORDERS'], 1]);
  await restarted;
  await fixture.broker.clear();
  expect(await streamNames()).toEqual([]);
});

test('a server that does not start is reported with its last output', async () => {
  const network = machineNetwork();
  const taken = await network.listen(0);
  const onTakenPort = async () => Object.assign(await network.listen(0), { address: () => taken.address() });
  const broker = newBroker('nats', { parent, network: { ...network, listen: onTakenPort }, clock: undefined });
  await expect(broker.start()).rejects.toThrow(/^NATS did not start, and exited with code 1: .*address already in use/);
  await broker.close();
  taken.close();
});
