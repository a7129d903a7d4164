/** What a server answers stays text in a command, and its credentials stay out of reports. */
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { fullRows } from '../../../test/level.ts';
import { failedIn, HEAD, only, tester } from './tested.ts';

const { tested, written, folder } = tester();
written(
  `import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
const { NAME, PORT, HOME, BANK_URL } = process.env;
createServer(async ({ url, headers }, response) => {
  if (url === '/login')
    return response.setHeader('set-cookie', ['a=Canary%2Fone', 'b=5']).end(JSON.stringify({ x: 'Canary/two', y: 'Canary-3', name: NAME }));
  if (url.startsWith('/broken')) return response.writeHead(500).end(decodeURIComponent(headers.cookie) + ' ' + headers['x-badge']);
  await fetch(BANK_URL + '/charges', { method: 'POST' });
  appendFileSync(HOME + '/paid', NAME + '\\n');
  response.end('{}');
}).listen(PORT, '127.0.0.1');`,
  'shop.mjs',
);
const SHOP = {
  ...HEAD,
  version: 2,
  serve: { run: 'node shop.mjs', port: 'env:PORT' },
  env: { NAME: 'Ann' },
  services: { bank: { env: 'BANK_URL' } },
  effects: { charge: { at: 'bank', do: 'POST /charges' } },
  given: [{ call: 'POST /login', keep: { x: '/x', y: '/y', name: '/name' } }],
  limits: { settleMs: 20 },
  ...only(),
};

it.each(['x$(touch marker)', ...fullRows(['Ann Lee'])])(
  'an invariant finds the name %s in double quotes',
  async (NAME) => {
    const { result, text } = await tested({
      ...SHOP,
      env: { NAME },
      given: [{ ...SHOP.given[0], once: true }],
      actions: { pay: { call: 'POST /pay', idempotent: false } },
      always: { unpaid: { run: 'grep -cFx "{name}" {dir}/paid || true' } },
    });
    expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.unpaid']);
    expect(readdirSync(folder)).not.toContain('marker');
  },
);

it('cookies and what was sent as a credential are hidden in paths and answers', async () => {
  const pay = { call: 'POST /broken/{x}/{name}', headers: { Authorization: 'Bearer {x}', 'X-Badge': '{y}' } };
  const { text, result, schedules } = await tested({ ...SHOP, actions: { pay } });
  expect(JSON.stringify([text, result, schedules])).not.toContain('Canary');
  expect(text).toContain('/broken/***/Ann');
  expect(text).toContain('a=***');
});
