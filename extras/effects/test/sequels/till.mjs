/**
 * Charges, holds, refunds and voids at a bank, and tries each first call twice. STYLE lists its habits:
 * - `forgets`: it stores the id of a charge only if the first try succeeds, and then has nothing to revert.
 * - `admits`: it refuses to revert a charge whose id it lacks.
 * - `no-key`: it sends no idempotency key.
 * - `breaker`: it does not try twice, but answers 503 for PAUSE seconds.
 * - `sheds`: it tries twice, and then answers 503 to a revert for PAUSE seconds.
 */
import { createServer } from 'node:http';

const { BANK_URL, PAUSE, PORT, STYLE } = process.env;
const has = (habit) => STYLE.split(',').includes(habit);
const charges = new Map();
let closedUntil = 0;

async function post(path, order) {
  const headers = has('no-key') ? {} : { 'idempotency-key': `${path} ${order}` };
  const response = await fetch(`${BANK_URL}${path}`, { method: 'POST', headers, body: new URLSearchParams({ order }) });
  return (await response.json()).id;
}

async function pay(order) {
  if (Date.now() < closedUntil) return 503;
  try {
    if (!charges.has(order)) charges.set(order, await post('/charges', order));
  } catch {
    if (has('breaker') || has('sheds')) closedUntil = Date.now() + 1000 * PAUSE;
    if (has('breaker')) return 503;
    const id = await post('/charges', order);
    if (!has('forgets')) charges.set(order, id);
  }
  return 200;
}

async function decide(verb, order) {
  if (has('sheds') && Date.now() < closedUntil) return 503;
  const id = verb === 'capture' ? await post('/charges', order) : charges.get(order);
  if (id === undefined) return has('admits') ? 404 : 200;
  await post(`/charges/${id}/${verb}`, order);
  return 200;
}

createServer(async ({ url }, response) => {
  const [, verb, order] = url.split('/');
  response.writeHead(await (verb === 'pay' ? pay(order) : decide(verb, order)).catch(() => 503)).end();
}).listen(PORT, '127.0.0.1');
