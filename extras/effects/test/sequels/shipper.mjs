/**
 * Accepts `pay` and `ship` with 202, and does both later. It ships only an order that is paid. With STYLE=checks it says so at once.
 */
import { createServer } from 'node:http';

const { BANK_URL, PORT, STYLE } = process.env;
const paid = new Set();
const jobs = [];

const post = (path, order) =>
  fetch(`${BANK_URL}${path}`, {
    method: 'POST',
    headers: { 'idempotency-key': `${path} ${order}` },
    body: new URLSearchParams({ order }),
  });

setInterval(async () => {
  const { verb, order } = jobs.shift() ?? {};
  if (verb === 'pay' && (await post('/charges', order)).ok) paid.add(order);
  if (verb === 'ship' && paid.has(order)) await post('/parcels', order);
}, 1_000);

createServer(({ url }, response) => {
  const [, verb, order] = url.split('/');
  const isRefused = STYLE === 'checks' && verb === 'ship' && !paid.has(order);
  if (!isRefused) jobs.push({ verb, order });
  response.writeHead(isRefused ? 400 : 202).end();
}).listen(PORT, '127.0.0.1');
