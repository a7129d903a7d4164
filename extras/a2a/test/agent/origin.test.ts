/** Nothing is sent to an origin that the user did not name. */
import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { allowedUrl } from '../../../../extras/a2a/agent/origin.ts';
import { runConformance } from '../../../../runs/library/conformance.ts';

async function served(listener: RequestListener): Promise<string> {
  const server = createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** The named agent serves the card, if there is one, and redirects all else to the other. */
async function tested(cardOf: (other: string, named: string) => object | undefined, isAllowed = false) {
  let requests = 0;
  const other = await served((_, response) => response.end(String(++requests)));
  const named: string = await served(({ method }, response) => {
    const card = method === 'GET' && cardOf(other, named);
    return card ? response.end(JSON.stringify(card)) : response.writeHead(307, { location: other }).end();
  });
  const options = { yesSandbox: true, order: 'screws', cases: ['cancel'], ...(isAllowed && { allowOrigin: other }) };
  const { exitCode, text } = await runConformance('agent', named, options);
  return { named, other, requests, exitCode, text: text.replace(/\s+/g, ' ') };
}

const cardAt = (url: string) => ({
  supportedInterfaces: [{ url, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }],
});

it.each([
  ['an interface', cardAt],
  ['the URL of 0.3', (url: string) => ({ url })],
  ['a further interface of 0.3', (url: string) => ({ additionalInterfaces: [{ url, transport: 'JSONRPC' }] })],
])('%s at another origin stops the run, which names both', async (_, cardOf) => {
  const { named, other, requests, exitCode, text } = await tested(cardOf);
  expect([requests, exitCode], text).toEqual([0, 3]);
  expect(text).toContain(`you named ${named}`);
  expect(text).toContain(`--allow-origin ${other}`);
});

it('an origin that is allowed gets the order', async () => {
  expect((await tested(cardAt, true)).requests).toBeGreaterThan(0);
});

it.each([
  ['the card', () => undefined],
  ['an order', (_: string, named: string) => cardAt(named)],
])('a redirect of %s is not followed', async (_, cardOf) => {
  expect(await tested(cardOf)).toMatchObject({ requests: 0, text: expect.stringContaining('a redirect to') });
});

it("another name for the same local port is replaced by the user's, and another scheme is not", () => {
  const service = { url: 'http://127.0.0.1:9000', headers: {} };
  expect(allowedUrl('http://localhost:9000/rpc', service)).toBe('http://127.0.0.1:9000/rpc');
  expect(() => allowedUrl('https://127.0.0.1:9000/rpc', service)).toThrow('--allow-origin');
});
