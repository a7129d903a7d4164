/** One message through NATS in a contained network, where the server's greeting must survive the handing over of its socket. */
import { expect, test } from 'vitest';
import { brokerFixture, lose } from './fixture.ts';
import { publish, pull, withStream } from './nats-client.ts';

const fixture = brokerFixture('nats', { isContained: true });

test('a message whose acknowledgement is lost is delivered again', async () => {
  const first = await withStream(fixture);
  await publish(first);
  void fixture.atNext('ack', lose);
  (await pull(first)).ack();
  await first.closed();
  await (await pull(await withStream(fixture))).ackAck();
  expect(fixture.seen).toEqual([
    'publish order.paid',
    'deliver order.paid',
    'ack order.paid',
    'deliver order.paid again',
    'ack order.paid again',
  ]);
});
