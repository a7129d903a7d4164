/** The TypeScript starter behind a URL on loopback, for as long as the test runs. It keeps all trials in one folder, and cannot be killed. */
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { importUserModule } from '../../../../conformance/io/module.ts';

const STARTER = fileURLToPath(new URL('../../../../starters/sink.ts', import.meta.url));

export async function sinkBehindHttp(dataDir: string): Promise<{ readonly url: string; close(): void }> {
  let urls = { log: { url: '' }, world: { url: '' } };
  async function call(method: string, params: object): Promise<unknown> {
    const { url } = method.startsWith('log.') ? urls.log : urls.world;
    const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
    const response = await fetch(url, { method: 'POST', body, headers: { 'content-type': 'application/json' } });
    const { result, error } = Object(await response.json());
    return error === undefined ? result : Promise.reject(error);
  }
  const { createSink } = Object(await importUserModule(STARTER));
  const sink = createSink({
    dataDir,
    call,
    notify: (method: string, params: object) => void call(method, params).catch(() => {}),
  });
  const server = createServer(async (request, response) => {
    const { id, method, params } = JSON.parse(await text(request));
    if (method === 'initialize') urls = params;
    const reply = await sink.handle(method, params).then(
      (result: object) => ({ result }),
      (error: unknown) => ({ error }),
    );
    response.setHeader('content-type', 'application/json').end(JSON.stringify({ jsonrpc: '2.0', id, ...reply }));
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`, close: () => void server.close() };
}
