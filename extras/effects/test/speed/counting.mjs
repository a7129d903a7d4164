/** Charges, under a key if KEYED is set. After an error it sleeps COUNT times for PAUSE seconds, and charges again. */
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const { BANK_URL, COUNT, KEYED, PAUSE, PORT } = process.env;
const seen = new Set();

function charge(order) {
  const headers = KEYED ? { 'idempotency-key': order } : {};
  return fetch(`${BANK_URL}/charges`, { method: 'POST', headers, body: new URLSearchParams({ order }) });
}

async function chargeLater(order) {
  for (let round = 0; round < Number(COUNT); round++) await sleep(1000 * PAUSE);
  await charge(order);
}

createServer(async ({ url }, response) => {
  const order = url.slice(1);
  const isNew = !seen.has(order);
  seen.add(order);
  if (isNew) await charge(order).catch(() => void chargeLater(order));
  response.end();
}).listen(PORT, '127.0.0.1');
