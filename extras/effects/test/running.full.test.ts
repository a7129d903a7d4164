/** Servers that run before the search begins, a batch of orders, and three faults in a row. All on loopback. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { testEffects } from '../../../extras/effects/library/test-effects.ts';
import { failedIn, fileOf, HEAD, only, PROGRAMS, tester } from './tested.ts';

const { tested, written, folder } = tester();

async function listening(answer: (request: IncomingMessage) => Promise<unknown>) {
  const server = createServer(async (request, response) => {
    response.setHeader('content-type', 'application/json').end(JSON.stringify(await answer(request)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { server, port: (server.address() as AddressInfo).port };
}

describe('a service that runs already', () => {
  async function running(MUTANT: string) {
    const bank = await listening(async () => ({}));
    const { server, port } = await listening(async () => ({}));
    await once(server.close(), 'close');
    const HOME = mkdtempSync(join(folder, 'home-'));
    const env = { MUTANT, HOME, PORT: `${port}`, BANK_URL: `http://127.0.0.1:${bank.port}` };
    const child = spawn(process.execPath, ['payments.mjs'], { cwd: PROGRAMS, env, stdio: 'ignore' });
    onTestFinished(() => void child.kill());
    const url = `http://127.0.0.1:${port}`;
    await expect.poll(() => fetch(url).then(({ ok }) => ok), { timeout: 60_000 }).toBe(true);
    const { key, effects } = fileOf('payments');
    return { ...HEAD, serve: { url }, key, effects: { pay: effects.pay }, ...only('overlap', 'race', 'restart') };
  }

  it('holds if it is right, and the result says that it was never killed', async () => {
    const { exitCode, text, result } = await tested(await running(''));
    expect(exitCode, text).toBe(0);
    expect(result.unseen.join('\n')).toMatch(/kill/);
  });

  it('is caught by two requests at once', async () => {
    expect(failedIn((await tested(await running('checkThenAct'))).result)).toContain('SAGA-DOUBLE.pay');
  });

  it('gets no request without --yes-sandbox', async () => {
    await expect(testEffects(written(await running('')))).rejects.toThrow('--yes-sandbox');
  });
});

it('an upstream with tools answers in place of the mock, and its ids say whether it has deduplicated', async () => {
  const ids = new Map<unknown, string>();
  const { port } = await listening(async (request) => {
    const { id, params } = (await json(request)) as { id: number; params: { arguments: { key?: string } } };
    const key = params.arguments.key ?? ids.size;
    ids.set(key, ids.get(key) ?? `refund_${ids.size}`);
    return { jsonrpc: '2.0', id, result: { content: [{ type: 'text', text: JSON.stringify({ id: ids.get(key) }) }] } };
  });
  const calling = (input: object) => {
    const call = { jsonrpc: '2.0', id: 1, method: 'tools/call', params: { name: 'refund', arguments: input } };
    return tested({
      ...HEAD,
      run: `curl -sf --json '${JSON.stringify(call)}' $TOOLS_URL || exit 75`,
      services: { tools: { env: 'TOOLS_URL', upstream: `http://127.0.0.1:${port}/mcp` } },
      effects: { refund: { at: 'tools', same: 'order', do: { tool: 'refund' } } },
      ...only('reply-lost'),
    });
  };
  const { exitCode, text } = await calling({ order: '{order}', key: '{order}' });
  expect(exitCode, text).toBe(0);
  expect(failedIn((await calling({ order: '{order}' })).result)).toEqual(['SAGA-DOUBLE.refund']);
});

const charging = (run: string) => ({
  ...HEAD,
  run,
  services: { bank: { env: 'BANK_URL', key: 'header:Idempotency-Key' } },
  effects: { charge: { at: 'bank', same: 'order', do: 'POST /charges' } },
  ...only('reply-lost'),
});
const charge = (order: string, key: string) =>
  `curl -sf -H "Idempotency-Key: ${key}" -d order=${order} $BANK_URL/charges`;

it('the orders of a batch are counted apart', async () => {
  const batch = (key: string) => charging(`for n in 1 2 3; do ${charge('{order}-$n', key)} || exit 75; done`);
  const { exitCode, text } = await tested(batch('$n'));
  expect(exitCode, text).toBe(0);
  expect(failedIn((await tested(batch('$n-$(od -An -N4 -tx4 /dev/urandom)'))).result)).toEqual(['SAGA-DOUBLE.charge']);
});

it('a program that takes a new key for its fourth try fails only at depth 3', async () => {
  const file = charging(`for key in a a a b; do ${charge('{order}', '$key')} && exit 0; done; exit 75`);
  expect((await tested(file, { depth: 2, all: true })).exitCode).toBe(0);
  expect(failedIn((await tested(file, { depth: 3, all: true })).result)).toEqual(['SAGA-DOUBLE.charge']);
});
