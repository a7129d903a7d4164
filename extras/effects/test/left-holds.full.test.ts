/** A request that fails at every try, without any fault. */
import { expect, test } from 'vitest';
import { flat, reasonIn, tester } from './tested.ts';

const { tested } = tester();

const SERVER = `require('node:http').createServer(async (_, response) => {
  const post = (path) => fetch(process.env.STOCK_URL + path, { method: 'POST', headers: { key: path } }).then((each) => each.json());
  const { id } = await post('/holds');
  if (process.env.RELEASES) await post('/holds/' + id + '/release');
  response.writeHead(500).end();
}).listen(process.env.PORT)`;

const shop = (RELEASES: string) => ({
  format: 'composite-finality/effects',
  version: 3,
  services: {
    shop: { run: 'node -e "$SERVER"', port: 'env:PORT', env: { SERVER, RELEASES } },
    inventory: { env: 'STOCK_URL', key: 'header:key' },
  },
  effects: {
    stock: {
      at: 'inventory',
      prepare: 'POST /holds',
      commit: 'POST /holds/:id/sell',
      abort: 'POST /holds/:id/release',
    },
  },
  actions: { buy: { call: 'POST /orders/{order}' } },
});

test('the report names the hold that is left', async () => {
  const { result, text } = await tested(shop(''), { jobs: 1 });
  expect(reasonIn(result, 'EFFECT-WORKS'), text).toBe('works/hold-left');
  expect(flat(text)).toContain('at every try, and stock is left held');
});

test('a hold that was released is not named', async () => {
  const { result, text } = await tested(shop('1'), { jobs: 1 });
  expect(reasonIn(result, 'EFFECT-WORKS'), text).toBe('works/refused');
});
