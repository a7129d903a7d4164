/** Log and world over HTTP: what a provider's client meets, and what hostile requests do to it. */
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { HarnessServer } from '../../../conformance/harness/process/wire/harness-server.ts';
import type { ServedResponse } from '../../../conformance/harness/process/wire/peer.ts';

let server: HarnessServer;
let asked: { readonly method: string; readonly params: unknown }[] = [];
let served: ServedResponse = { kind: 'result', result: {} };

beforeEach(async () => {
  asked = [];
  server = new HarnessServer((method, params) => {
    asked.push({ method, params });
    return Promise.resolve(served);
  });
  await server.open();
});
afterEach(() => server.close());

const world = (path: string, method = 'GET', body?: object, key?: string) =>
  fetch(`${server.urls.world}${path}`, {
    method,
    headers: key === undefined ? {} : { 'idempotency-key': key },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });

describe('a provider over plain HTTP', () => {
  test.each([
    ['POST', '/reservations', { reservationId: 'r', handleId: 'h' }, 'world.reserve', { accepted: true }, 201],
    [
      'POST',
      '/reservations',
      { reservationId: 'r', handleId: 'h' },
      'world.reserve',
      { accepted: false, final: false },
      503,
    ],
    ['DELETE', '/reservations/r%20s', undefined, 'world.release', { accepted: true }, 200],
    ['POST', '/effects', { handleId: 'h' }, 'world.post', { accepted: true, providerReference: 'e' }, 201],
    ['POST', '/effects', { handleId: 'h' }, 'world.post', { accepted: false, final: true }, 402],
    ['GET', '/effects?idempotencyKey=k', undefined, 'world.lookup', { found: false }, 404],
    ['GET', '/effects?idempotencyKey=k', undefined, 'world.lookup', { found: true }, 200],
  ] as const)('%s %s %j is %s, and %j has status %i', async (method, path, body, call, result, status) => {
    served = { kind: 'result', result };
    const response = await world(path, method, body, 'k');
    expect(response.status).toBe(status);
    expect(await response.json()).toEqual(result);
    expect(asked[0]?.method).toBe(call);
    expect(asked[0]?.params).toMatchObject({ idempotencyKey: 'k' });
    if (method === 'DELETE') expect(asked[0]?.params).toMatchObject({ reservationId: 'r s' });
  });

  test.each([
    ['IDEMPOTENCY_KEY_REUSED', -32010, 409],
    ['UNREACHABLE', -32010, 503],
    ['REFUSED', -32021, 409],
    ['', -32602, 400],
  ])('error %s (%i) has status %i', async (reasonCode, code, status) => {
    served = { kind: 'error', error: { code, message: 'no', data: { kind: 'definite', reasonCode } } };
    expect((await world('/effects', 'POST', {})).status).toBe(status);
  });

  test.each([{ kind: 'error', error: { code: -32020, message: 'no reply' } }, { kind: 'silence' }] as const)(
    'breaks the connection where nobody learns what happened: %j',
    async (nothing) => {
      served = nothing;
      await expect(world('/effects', 'POST', {})).rejects.toThrow();
    },
  );

  test('tells what is done once the reply is on its way', async () => {
    let done = false;
    served = {
      kind: 'result',
      result: { accepted: true },
      after: () => {
        done = true;
      },
    };
    await (await world('/effects', 'POST', {})).json();
    await new Promise((resolve) => setTimeout(resolve, 20));
    expect(done).toBe(true);
  });
});

describe('a hostile client', () => {
  test.each([
    ['/nowhere', 'GET', undefined],
    ['', 'POST', '[1]'],
    ['', 'POST', '{"no":"method"}'],
    ['/effects', 'POST', 'not json'],
    ['/effects', 'POST', `{"act":"${'x'.repeat(2 ** 21)}"}`],
    ['/reservations/%E0%A4%A', 'PATCH', undefined],
  ])('at %s by %s gets 400, and nobody is asked', async (path, method, body) => {
    const response = await fetch(`${server.urls.world}${path}`, {
      method,
      ...(body === undefined ? {} : { body }),
    }).catch(() => undefined);
    /** Whoever sends too much may be cut off while it still sends. */
    if (response !== undefined) expect(response.status).toBe(400);
    expect(asked).toEqual([]);
  });
});
