/** amqplib, as a program would use it on the port of a fixture. */
import { type Channel, type ChannelModel, type ConsumeMessage, connect } from 'amqplib';
import type { Fixture } from './fixture.ts';

/** Tests break connections on purpose, so their errors are no failure. */
export async function connected({ port }: Fixture): Promise<ChannelModel> {
  const connection = await connect(`amqp://anyone:anything@127.0.0.1:${port}/some-vhost`, { noDelay: true });
  return connection.on('error', () => {});
}

/** A channel on a new connection, which has declared the durable queue `orders`. */
export async function ordersChannel(fixture: Fixture): Promise<Channel> {
  const channel = await (await connected(fixture)).createChannel();
  await channel.on('error', () => {}).assertQueue('orders');
  return channel;
}

/** Empties the queue. A purge waits for the messages that are on their way into it, which a mere count does not. */
export async function purgedCount(fixture: Fixture, queue = 'orders'): Promise<number> {
  const channel = await ordersChannel(fixture);
  return (await channel.purgeQueue(queue)).messageCount;
}

/** Starts a consumer, and returns the list of its messages, which grows. */
export async function consumed(channel: Channel, queue: string, noAck = false): Promise<ConsumeMessage[]> {
  const messages: ConsumeMessage[] = [];
  await channel.consume(queue, (message) => message && messages.push(message), { noAck });
  return messages;
}
