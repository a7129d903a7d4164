/** The relay to a port under `allow`, between two real sockets. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { Connection, type ExchangeWatcher } from '../../../../extras/effects/sandbox/exchanges.ts';

async function socketPair(): Promise<[Socket, Socket]> {
  const server = createServer({ allowHalfOpen: true });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const one = connect({ port: (server.address() as AddressInfo).port, host: '127.0.0.1', allowHalfOpen: true });
  const [[other]] = await Promise.all([once(server, 'connection'), once(one, 'connect')]);
  server.close();
  onTestFinished(() => void [one, other].map((socket) => socket.destroy()));
  return [one, other];
}

async function relayed(sent: ExchangeWatcher['sent']) {
  const [[program, near], [far, server]] = [await socketPair(), await socketPair()];
  const watcher = { isWatching: () => true, gathering() {}, sent, pushed: async () => {} };
  new Connection(near, far, { port: 1 }, () => watcher);
  return { program, server };
}

test('without a fault, all bytes arrive in order, also those that a program writes as it ends', async () => {
  const parts = fc.array(fc.nat(1_500_000), { minLength: 1, maxLength: 3 });
  const arrives = fc.property(parts, async (sizes) => {
    const { program, server } = await relayed(async (bytes, connection) => connection.send(bytes));
    const written = sizes.map((size, index) => Buffer.alloc(size, `part ${index}`));
    for (const part of written) program.write(part);
    const [echo] = await Promise.all([buffer(program.end()), server.pipe(server)]);
    expect(echo.equals(Buffer.concat(written))).toBe(true);
  });
  await fc.assert(arrives, { seed: 45, numRuns: 8 });
});

test.each([
  ['before', ''],
  ['after', 'message'],
])('a cut %s an exchange resets the program, and ends the connection to the server in order', async (when, arrived) => {
  const { program, server } = await relayed(async (bytes, connection) => {
    if (when === 'after') await connection.sendAndDropResponse(bytes);
    connection.cut();
  });
  const heard = buffer(program).catch(({ code }) => code);
  server.once('data', () => server.write('response'));
  const received: Buffer[] = [];
  server.on('data', (part: Buffer) => received.push(part));
  program.write('message');
  await once(server, 'end');
  expect([await heard, String(Buffer.concat(received))]).toEqual(['ECONNRESET', arrived]);
});
