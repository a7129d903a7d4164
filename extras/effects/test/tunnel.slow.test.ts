import { expect, test } from 'vitest';
import { HEAD, only, PROGRAMS, tester } from './tested.ts';

const { tested } = tester();

test('a Node program gets through a tunnel, although the mock answers its handshake before its request has the socket', async () => {
  const { exitCode, text } = await tested({
    ...HEAD,
    cwd: PROGRAMS,
    run: 'node tunnelled.cjs',
    services: { bank: { host: 'bank.test', key: 'header:Idempotency-Key' } },
    effects: { charge: { at: 'bank', do: 'POST /charges' } },
    ...only('reply-lost'),
  });
  expect(exitCode, text).toBe(0);
});
