// A user's own client of market.mjs. Run by itself it is a script; market-checks.mjs makes tests of its orders.
import assert from 'node:assert/strict';

const email = `ann${Date.now()}@example.test`;
const headers = { 'content-type': 'application/json' };

export async function send(method, path, body) {
  const response = await fetch(`${process.env.BASE_URL}${path}`, { method, headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${method} ${path} got ${response.status}`);
  return response.json();
}

await send('POST', '/register', { email, password: 'hunter2-hunter2' });
headers.authorization = `Bearer ${(await send('POST', '/login', { email, password: 'hunter2-hunter2' })).token}`;

export async function order(...actions) {
  const { id } = await send('POST', '/carts', { seat: 'A1' });
  for (const action of actions) await send('POST', `/carts/${id}/${action}`);
  return (await send('GET', `/carts/${id}`)).state;
}

if (process.argv[1].endsWith('market-client.mjs')) {
  await order('pay', 'refund');
  await order('cancel');
}
