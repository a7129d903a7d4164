/**
 * A broker with a protocol of lines, which the harness cannot know: `publish ID`, `list ID`, `subscribe` and `ack`. It pushes one
 * message at a time to its subscriber, and again after a lost connection, unless that has said `subscribe once`.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { onTestFinished } from 'vitest';

export async function lineBroker(): Promise<number> {
  const published: string[] = [];
  const queue: string[] = [];
  let subscriber: { socket: Socket; isOnce: boolean; isWaiting: boolean } | undefined;
  const push = () => {
    if (subscriber === undefined || subscriber.isWaiting || !subscriber.socket.writable || queue.length === 0) return;
    subscriber.socket.write(`${subscriber.isOnce ? queue.shift() : queue[0]}\n`);
    subscriber.isWaiting = !subscriber.isOnce;
  };
  const server = createServer((socket) => {
    const lines = createInterface(socket.on('error', () => {})).on('error', () => {});
    lines.on('line', (line) => {
      const [verb, word = ''] = line.split(' ');
      if (verb === 'publish') for (const list of [published, queue]) list.push(word);
      if (verb === 'publish' && socket.writable) socket.write('ok\n');
      if (verb === 'list') socket.write(`${JSON.stringify(published.filter((id) => id === word).map(() => ({})))}\n`);
      if (verb === 'subscribe') subscriber = { socket, isOnce: word === 'once', isWaiting: false };
      if (verb === 'ack' && subscriber?.socket === socket && subscriber.isWaiting) {
        queue.shift();
        subscriber.isWaiting = false;
      }
      push();
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}
