/** A warning of `test effects` counts whatever else the run remarks. */
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../../test/bin/folder.ts';
import { CAN_CONTAIN } from './tested.ts';

const project = folder();
afterAll(() => project.remove());

/** A shop that sends a charge up to twice. Its bug is that an order gets only 503 once the bank has said that its key is busy. */
const SHOP = `
import { createServer } from 'node:http';

const stuck = new Set();

async function pay(order) {
  const request = { method: 'POST', headers: { 'Idempotency-Key': order }, body: JSON.stringify({ order }) };
  for (let tries = 0; tries < 2 && !stuck.has(order); tries++) {
    const response = await fetch(process.env.BANK_URL + '/charges', request).catch(() => undefined);
    if (response?.ok) return 200;
    if (response?.status === 409) stuck.add(order);
  }
  return 503;
}

createServer(async ({ method, url }, response) => {
  response.writeHead(method === 'POST' ? await pay(url.split('/')[2]) : 200).end('{}');
}).listen(process.env.PORT);
`;

test('the gap after a stored error does not hide a warning that has the same text', () => {
  project.written('server.mjs', SHOP);
  const file = {
    format: 'composite-finality/effects',
    version: 3,
    failOnWarnings: true,
    services: {
      shop: { run: 'node server.mjs', port: 'env:PORT' },
      bank: { env: 'BANK_URL', key: 'header:Idempotency-Key', has: ['error-stored', 'key-busy'] },
    },
    effects: { charge: { at: 'bank', do: 'POST /charges' } },
    actions: { pay: { call: 'POST /orders/{order}/pay', makes: 'charge', idempotent: true } },
  };
  project.written('shop.effects.json', JSON.stringify(file));
  const faults = ['--depth', '1', '--only', 'error-after,error-stored,reply-lost,key-busy'];
  const sandbox = CAN_CONTAIN ? [] : ['--yes-sandbox'];
  const { code, out } = project.finality(['test', 'effects', 'shop.effects.json', '--json', ...faults, ...sandbox]);
  expect(code, out).toBe(2);
  expect(JSON.parse(out).remarks).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ id: 'stored-error', text: expect.stringMatching(/error-stored at pay\/charge.do#1$/) }),
      expect.objectContaining({ id: 'no-outcome:pay', text: expect.stringMatching(/key-busy at pay\/charge.do#1$/) }),
    ]),
  );
});
