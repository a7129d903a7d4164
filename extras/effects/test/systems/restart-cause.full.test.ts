/** The cause of a failure after a restart speaks only of stores that the harness sees. */
import { expect, test } from 'vitest';
import { flat, tester } from '../tested.ts';

const { tested } = tester();

const serving = (handler: string) =>
  `require('node:http').createServer(async ({ method, url }, response) => { ${handler} }).listen(process.env.PORT)`;
const SHOP = serving(`await fetch(process.env.STOCK_URL + url, { method }); response.end()`);
/** The stock writes each item to a file, and wrongly empties that file at each start. */
const STOCK = `const fs = require('node:fs'), file = process.env.DATA + '/items'; fs.writeFileSync(file, '');
${serving(`if (method === 'POST') fs.appendFileSync(file, url); response.end(JSON.stringify({ state: fs.readFileSync(file, 'utf8').includes(url) ? 'kept' : 'none' }))`)}`;

test('a service that writes to a file is not said to have written nothing', async () => {
  const service = (SERVER: string, env: object) => ({
    run: 'node -e "$SERVER"',
    port: 'env:PORT',
    env: { SERVER, ...env },
  });
  const file = {
    format: 'composite-finality/effects',
    version: 3,
    services: { shop: service(SHOP, { STOCK_URL: '{stock.url}' }), stock: service(STOCK, { DATA: '{dir}' }) },
    actions: { buy: { call: 'POST /items/{order}', makes: 'item' } },
    books: { item: { at: 'stock', call: 'GET /items/{order}', state: '/state', stands: ['kept'], gone: ['none'] } },
  };
  const { text } = await tested(file, { only: 'restart', jobs: 1 });
  expect(flat(text)).toContain('stock was restarted. The harness has seen no store of stock');
  expect(flat(text)).not.toContain('written nothing');
});
