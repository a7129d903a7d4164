/** The official client of NATS, as a program would use it on the port of a fixture. */
import { AckPolicy, type JsMsg, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { type ConnectionOptions, connect, type NatsConnection } from '@nats-io/transport-node';
import { expect } from 'vitest';
import type { Fixture } from './fixture.ts';

export const connected = ({ port }: Fixture, options: ConnectionOptions = {}): Promise<NatsConnection> =>
  connect({ servers: `127.0.0.1:${port}`, reconnect: false, ...options });

/** Longer than any test, so that only the harness can cause a redelivery. */
const ACK_WAIT_NS = 3600e9;
const WAIT = { timeout: 120_000 };

/** A new connection, which has made the stream ORDERS and its consumer `stock`. */
export async function withStream(fixture: Fixture): Promise<NatsConnection> {
  const connection = await connected(fixture);
  const { streams, consumers } = await jetstreamManager(connection, WAIT);
  await streams.add({ name: 'ORDERS', subjects: ['order.*'] });
  await consumers.add('ORDERS', { durable_name: 'stock', ack_policy: AckPolicy.Explicit, ack_wait: ACK_WAIT_NS });
  return connection;
}

export async function publish(connection: NatsConnection, msgID?: string): Promise<void> {
  await jetstream(connection, WAIT).publish('order.paid', 'paid', msgID === undefined ? {} : { msgID });
}

export async function pull(connection: NatsConnection): Promise<JsMsg> {
  const consumer = await jetstream(connection, WAIT).consumers.get('ORDERS', 'stock');
  return (await consumer.next({ expires: WAIT.timeout })) ?? expect.unreachable('no message came');
}

export async function storedCount(fixture: Fixture): Promise<number> {
  const { streams } = await jetstreamManager(await connected(fixture), WAIT);
  return (await streams.info('ORDERS')).state.messages;
}
