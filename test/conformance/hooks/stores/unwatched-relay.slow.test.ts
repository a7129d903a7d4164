/** The relay on the direct URL of a started PostgreSQL, which reads only the first message of each connection. */
import { once } from 'node:events';
import { connect } from 'node:net';
import pg from 'pg';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { nextBytes } from '../../../../conformance/harness/stores/relay.ts';
import { DatabaseRelay } from '../../../../conformance/hooks/stores/sql/relay.ts';
import { ownServer } from './own-server.ts';

const ASKS_FOR_TLS = Buffer.from('0000000804d2162f', 'hex');

const started = ownServer('postgres');
let relay: DatabaseRelay;
let database: string;

beforeAll(async () => {
  const { server } = started;
  const account = await server.account();
  database = await server.emptyDatabase();
  relay = await DatabaseRelay.open({ engine: server.engine, account, chooseDatabase: () => database });
});
afterAll(async () => {
  relay.close();
  await started.end();
});

const newSocket = () => connect(Number(new URL(relay.urlOf('shop')).port), '127.0.0.1');

async function newClient(): Promise<pg.Client> {
  const client = new pg.Client({ connectionString: relay.urlOf('shop') }).on('error', () => {});
  await client.connect();
  onTestFinished(() => void client.connection.stream.destroy());
  return client;
}

test('a client gets the database of the relay whichever it names, and large values pass both ways', async () => {
  const large = 'large'.repeat(2 ** 20);
  const { rows } = await (await newClient()).query('select current_database() as name, $1::text as echo', [large]);
  expect([rows[0].name, rows[0].echo === large]).toEqual([database, true]);
});

test('a client that asks for TLS is told that there is none, and may then log in', async () => {
  const socket = newSocket();
  onTestFinished(() => void socket.destroy());
  socket.write(ASKS_FOR_TLS);
  expect(String(await nextBytes(socket, 1))).toBe('N');
  socket.write(Buffer.from('\0\0\0\x17\0\x03\0\0user\0postgres\0\0', 'latin1'));
  expect(String(await nextBytes(socket, 1))).toBe('R');
});

test('a request to cancel reaches the server', async () => {
  const [client, observer] = [await newClient(), await newClient()];
  const sleeping = client.query('select pg_sleep(3600)').catch((error: Error) => error.message);
  const isSleeping = "select from pg_stat_activity where wait_event = 'PgSleep'";
  await vi.waitUntil(async () => (await observer.query(isSleeping)).rowCount === 1, 60_000);
  const request = Buffer.from('0000001004d2162e0000000000000000', 'hex');
  request.writeInt32BE(Reflect.get(client, 'processID'), 8);
  request.writeInt32BE(Reflect.get(client, 'secretKey'), 12);
  newSocket().end(request);
  expect(await sleeping).toBe('canceling statement due to user request');
});

test('the locks of a client end with its connection', async () => {
  const [first, second] = [await newClient(), await newClient()];
  await first.query('select pg_advisory_lock(1)');
  first.connection.stream.destroy();
  expect((await second.query('select pg_advisory_lock(1)')).rowCount).toBe(1);
});

test('a client hears why the server ends its connection', async () => {
  const client = await newClient();
  const ended = new Promise((resolve) => client.once('end', resolve));
  await expect(client.query('select pg_terminate_backend(pg_backend_pid())')).rejects.toThrow('administrator command');
  await ended;
});

test('a connection in another protocol is closed', async () => {
  const socket = newSocket().on('error', () => {});
  socket.resume().write('GET / HTTP/1.1\r\n\r\n');
  await once(socket, 'close');
  expect(socket.bytesRead).toBe(0);
});
