// Authorizes a payment, books a seat, captures. Exit codes: 0 done, 1 failed and nothing is left, 75 run it again.
import { setTimeout as sleep } from 'node:timers/promises';

const { BANK_URL, SEATS_URL } = process.env;
const order = process.argv[2];

class Declined extends Error {}

async function post(url, step) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': `${order}/${step}` };
  for (let attempt = 0; attempt < 3; attempt++) {
    try {
      const response = await fetch(url, { method: 'POST', headers, body: JSON.stringify({ order }) });
      if (response.status === 402) throw new Declined(step);
      if (response.ok) return await response.json();
    } catch (error) {
      if (error instanceof Declined) throw error;
    }
    await sleep(20);
  }
  throw new Error(`${step}: no clear answer`);
}

async function checkout() {
  let hold;
  let seat;
  try {
    hold = await post(`${BANK_URL}/holds`, 'authorize');
    seat = await post(`${SEATS_URL}/seats`, 'seat');
    await post(`${BANK_URL}/holds/${hold.id}/capture`, 'capture');
    return 0;
  } catch (error) {
    if (!(error instanceof Declined)) return 75;
    if (seat) await post(`${SEATS_URL}/seats/${seat.id}/cancel`, 'cancel');
    if (hold) await post(`${BANK_URL}/holds/${hold.id}/void`, 'void');
    return 1;
  }
}

process.exit(await checkout().catch(() => 75));
