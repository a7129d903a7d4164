import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { restoreSockets, SocketWatch } from '../../../conformance/io/socket-watch.ts';

const methods = () => [Socket.prototype.connect, Socket.prototype.write];

test('one pair of wrappers serves all watches, and is taken away only once no watch is open', () => {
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
