import { once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { restoreSockets, SocketWatch } from '../../../conformance/io/socket-watch.ts';

const methods = () => [Socket.prototype.connect, Socket.prototype.write, Socket.prototype.end];

test('one set of wrappers serves all watches, and is taken away only once no watch is open', () => {
  const original = methods();
  new SocketWatch(() => {}).close();
  const wrappers = methods();
  expect(wrappers).not.toEqual(original);
  const second = new SocketWatch(() => {});
  restoreSockets();
  expect(methods()).toEqual(wrappers);
  second.close();
  restoreSockets();
  expect(methods()).toEqual(original);
});

test.each([
  ['data', 'PING', 1],
  ['nothing', undefined, 0],
])('a connection is a contact only if it sends something (`end` with %s)', async (_, data, expected) => {
  const server = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const contacts: unknown[] = [];
  const watch = new SocketWatch((contact) => contacts.push(contact));
  onTestFinished(() => {
    server.close();
    watch.close();
    restoreSockets();
  });
  const { port } = server.address() as AddressInfo;
  await once(
    watch.inside(() =>
      connect(port, '127.0.0.1')
        .end(data as string)
        .resume(),
    ),
    'close',
  );
  expect(contacts).toHaveLength(expected);
});
