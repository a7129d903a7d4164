import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { within } from '../../../../conformance/io/clock.ts';
import { containedNetwork } from '../../../../extras/effects/sandbox/network.ts';
import { CAN_CONTAIN, tester } from '../tested.ts';

const { folder } = tester();
/** Only for what never comes: a busy machine is no failure. */
const PATIENCE_MS = 60_000;

const blockFor = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

test.skipIf(!CAN_CONTAIN)('a namespace is closed although a socket of it is on its way to the harness', async () => {
  const network = await containedNetwork({ folder, hosts: [], sockets: [], lookedUp() {} });
  const server = await network.listen(0);
  const { port } = server.address() as AddressInfo;
  onTestFinished(() => void server.close());
  server.on('connection', (socket) => socket.destroy());

  network.connect(port).catch(() => {});
  /** The keeper connects and sends the socket meanwhile, and the harness does not take it. */
  blockFor(1_000);
  const closed = network.close().then(() => true);

  expect(await within(closed, PATIENCE_MS)).toBe(true);
});
