/** Calls to loopback pass no proxy of the environment. The proxy and the server are the test's own. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { promisify } from 'node:util';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { exemptLoopbackFromProxies } from '../../../conformance/io/proxies.ts';

afterEach(() => void vi.unstubAllEnvs());

async function serverSaying(word: string): Promise<string> {
  const server = createServer((_, response) => response.end(word)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

test('under NODE_USE_ENV_PROXY, http and fetch reach loopback directly', async () => {
  const [proxy, server] = await Promise.all([serverSaying('proxy'), serverSaying('server')]);
  const script = `
    import { get } from 'node:http';
    import { text } from 'node:stream/consumers';
    import { exemptLoopbackFromProxies } from '${new URL('../../../conformance/io/proxies.ts', import.meta.url)}';
    const byHttp = () => new Promise((resolve) => get('${server}', resolve)).then(text);
    const before = await byHttp();
    exemptLoopbackFromProxies();
    console.log(before, await byHttp(), await (await fetch('${server}')).text());`;
  const env = { NODE_USE_ENV_PROXY: '1', http_proxy: proxy, no_proxy: 'localhost' };
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], { env });
  expect(stdout).toBe('proxy server server\n');
});

test.each([
  ['http://proxy.example', 'a.example, localhost', 'a.example,localhost,127.0.0.1,::1'],
  ['http://proxy.example', '*', '*'],
  [undefined, 'a.example', 'a.example'],
])('with the proxy %s, programs inherit the exceptions %j as %j', (proxy, before, after) => {
  for (const name of Object.keys(process.env).filter((each) => /_proxy$/i.test(each))) vi.stubEnv(name, undefined);
  vi.stubEnv('https_proxy', proxy);
  vi.stubEnv('NO_PROXY', before);
  vi.stubEnv('no_proxy', undefined);
  exemptLoopbackFromProxies();
  expect([process.env.NO_PROXY, process.env.no_proxy ?? after]).toEqual([after, after]);
});
