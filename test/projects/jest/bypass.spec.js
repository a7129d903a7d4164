// Hooks that send telemetry past the relays. The pass names the address, and leaves the sockets of the process as they were.
const { once } = require('node:events');
const { createServer } = require('node:http');
const { Socket } = require('node:net');
const { runConformance } = require('composite-finality');

it('names the address', async () => {
  const telemetry = createServer((_, response) => response.setHeader('connection', 'close').end());
  await once(telemetry.listen(0, '127.0.0.1'), 'listening');
  const address = `127.0.0.1:${telemetry.address().port}`;
  const paid = new Set();
  const createHooks = () => ({
    post: ({ key }) => fetch(`http://${address}`).then(() => paid.add(key) && 'done'),
    lookup: ({ key }) => (paid.has(key) ? 'done' : 'absent'),
  });
  const { connect, write } = Socket.prototype;
  const { ok, result } = await runConformance('hooks', createHooks, { cases: ['hooks-plain'] });
  telemetry.close();
  expect([ok, result.unseen[0].split(',')[0]]).toEqual([true, address]);
  expect([Socket.prototype.connect, Socket.prototype.write]).toEqual([connect, write]);
}, 300_000);
