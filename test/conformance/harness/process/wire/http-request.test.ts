import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { httpPostJson } from '../../../../../conformance/io/http-request.ts';

test('sends the user and the password of a URL as the header that they stand for', async () => {
  const server = createServer(({ headers: { authorization = 'none' } }, response) => response.end(authorization));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const sentTo = async (user: string) =>
    (await httpPostJson(`http://${user}127.0.0.1:${port}/`, {}, { signal: AbortSignal.timeout(10_000) })).text;
  try {
    const basic = `Basic ${Buffer.from('me:p@ss').toString('base64')}`;
    expect([await sentTo('me:p%40ss@'), await sentTo('')]).toEqual([basic, 'none']);
  } finally {
    server.close();
  }
});
