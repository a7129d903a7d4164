// Holds the card, reserves the stock, captures. Exit 0: sold, 2: not sold, 75: run again.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';

const { CARDS_URL, STOCK_URL, VARIANT } = process.env;
const order = process.argv[2];
const scope = VARIANT === 'key-per-process' ? randomUUID() : order;

async function post(url, step, body = {}) {
  for (let i = 0; i < 3; i++) {
    try {
      const headers = { 'content-type': 'application/json', 'idempotency-key': `${scope}:${step}` };
      const res = await fetch(url, { method: 'POST', headers, body: JSON.stringify(body) });
      const json = await res.json();
      if (res.ok) return json;
      if (res.status === 402) return null;
    } catch (error) {
      console.error(step, error.message);
    }
    await sleep(10);
  }
  throw new Error(`${step}: no clear answer`);
}

async function rollBack(url, step) {
  try {
    await post(url, step);
  } catch (error) {
    if (VARIANT !== 'best-effort-rollback') throw error;
  }
}

async function checkout() {
  const hold = await post(`${CARDS_URL}/holds`, 'hold', { order, amount: 4200 });
  if (!hold) return 2;
  const holdUrl = `${CARDS_URL}/holds/${hold.id}`;
  const item = await post(`${STOCK_URL}/reservations`, 'reserve', { order, sku: 'lamp' });
  if (!item) {
    if (VARIANT !== 'sold-out-keeps-hold') await rollBack(`${holdUrl}/void`, 'void');
    return 2;
  }
  const paid = await post(`${holdUrl}/capture`, 'capture').catch((error) => {
    if (VARIANT === 'capture-assumed') return hold;
    throw error;
  });
  if (paid) return 0;
  await rollBack(`${STOCK_URL}/reservations/${item.id}/release`, 'release');
  await rollBack(`${holdUrl}/void`, 'void');
  return 2;
}

process.exit(await checkout().catch(() => 75));
