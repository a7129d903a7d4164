/** The cause of a failure after a restart speaks only of stores that the harness sees. */
import { expect, test } from 'vitest';
import { failedIn, flat, tester } from '../tested.ts';

const { tested, written } = tester();

const serving = (handler: string) =>
  `require('node:http').createServer(async ({ method, url }, response) => { ${handler} }).listen(process.env.PORT)`;
const SHOP = serving(`await fetch(process.env.STOCK_URL + url, { method }); response.end()`);
/** The stock writes each item to a file, and opens that file at each start with this flag. `w` wrongly empties the file. */
const stockWith = (
  flag: string,
) => `const fs = require('node:fs'), file = process.env.DATA + '/items'; fs.writeFileSync(file, '', { flag: '${flag}' });
${serving(`if (method === 'POST') fs.appendFileSync(file, url); response.end(JSON.stringify({ state: fs.readFileSync(file, 'utf8').includes(url) ? 'kept' : 'none' }))`)}`;

function restarted(flag: string) {
  const service = (SERVER: string, env: object) => ({
    run: 'node -e "$SERVER"',
    port: 'env:PORT',
    env: { SERVER, ...env },
  });
  const file = {
    format: 'composite-finality/effects',
    version: 3,
    services: { shop: service(SHOP, { STOCK_URL: '{stock.url}' }), stock: service(stockWith(flag), { DATA: '{dir}' }) },
    actions: { buy: { call: 'POST /items/{order}', makes: 'item' } },
    books: { item: { at: 'stock', call: 'GET /items/{order}', state: '/state', stands: ['kept'], gone: ['none'] } },
  };
  const steps = [{ fault: 'restart', at: 'buy/shop>stock POST /items/{order}#1' }];
  const schedule = written({ format: 'composite-finality/effects-failure', version: 1, target: '', breaks: [], steps });
  return tested(file, { schedule, jobs: 1 });
}

test('a service that writes to a file is not said to have written nothing, and its twin passes', async () => {
  const { result, text } = await restarted('w');
  expect(result.cases.flatMap(({ reasons = [] }) => reasons)[0]?.code, text).toBe('edge/restarted');
  expect(flat(text)).toContain('stock was restarted. The harness has seen no store of stock');
  expect(flat(text)).not.toContain('written nothing');
  const twin = await restarted('a');
  expect(failedIn(twin.result), twin.text).toEqual([]);
});
