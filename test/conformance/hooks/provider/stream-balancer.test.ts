import { once } from 'node:events';
import { connect, createServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { ReplicaBalancer } from '../../../../conformance/hooks/provider/balancer.ts';
import { StreamBalancer } from '../../../../conformance/hooks/provider/stream-balancer.ts';

/** A replica that responds as gRPC does: with a body and trailers, or with a header alone. */
async function replicaNamed(name: string): Promise<string> {
  const server = createServer().on('stream', async (stream: ServerHttp2Stream) => {
    const body = await text(stream.on('error', () => {}).iterator({ destroyOnReturn: false }));
    if (body === 'die') return stream.session?.destroy();
    if (body === 'fail') return stream.respond({ 'grpc-status': '5' }, { endStream: true });
    stream.respond({}, { waitForTrailers: true });
    stream.once('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).end(`${name} ${body}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('the streams of one connection alternate between the replicas, until one of those dies', async () => {
  const urls = [await replicaNamed('first'), await replicaNamed('second')];
  const streams = await StreamBalancer.open(new ReplicaBalancer(() => urls));
  const session = connect(streams.url).on('error', () => {});
  onTestFinished(() => streams.close());
  async function call(body: string): Promise<string> {
    let status: unknown = 'none';
    const stream = session.request({ ':method': 'POST' }).end(body);
    for (const event of ['response', 'trailers'])
      stream.on(event, (fields) => {
        status = fields['grpc-status'] ?? status;
      });
    return `${await text(stream).catch(() => '')}: ${status}`;
  }
  expect([await call('a'), await call('b'), await call('fail'), await call('c'), await call('die')]).toEqual([
    'first a: 0',
    'second b: 0',
    ': 5',
    'second c: 0',
    ': none',
  ]);
  expect(session.closed || session.destroyed).toBe(true);
});
