// A shop's payment endpoint with a bug that charges a customer twice. docs/guides/double-charge.md finds and repairs it.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BANK_URL, PAYMENTS_FILE, PORT } = process.env;

/** Charges at the bank, and tries again if its answer is lost or unclear. */
async function charge({ order, amount }) {
  for (let attempt = 1; attempt <= 3; attempt++) {
    try {
      const response = await fetch(`${BANK_URL}/charges`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', 'idempotency-key': randomUUID() },
        body: JSON.stringify({ order, amount }),
      });
      if (response.ok || response.status === 402) return { status: response.status, body: await response.json() };
      if (response.status === 422) return { status: 422, body: { error: 'this order has another amount' } };
    } catch {
      // The connection broke, so the bank may or may not have charged.
    }
  }
  return { status: 503, body: { error: 'the bank does not answer; repeat the request' } };
}

/** Finished payments by the client's idempotency key. They are kept in a file, so that a restart forgets none. */
const finished = new Map(existsSync(PAYMENTS_FILE) ? JSON.parse(readFileSync(PAYMENTS_FILE, 'utf8')) : []);
const running = new Set();

/** Pays once for each key: a repeated request gets the first answer. */
async function pay(key, request) {
  const first = finished.get(key);
  if (first) return first.request === request ? first.answer : { status: 422, body: { error: 'the key is taken' } };
  if (running.has(key)) return { status: 409, body: { error: 'this payment is under way; repeat the request' } };
  const payment = JSON.parse(request);
  running.add(key);
  const answer = await charge(payment).finally(() => running.delete(key));
  if (answer.status === 503) return answer;
  finished.set(key, { request, answer });
  writeFileSync(`${PAYMENTS_FILE}.new`, JSON.stringify([...finished]));
  renameSync(`${PAYMENTS_FILE}.new`, PAYMENTS_FILE);
  return answer;
}

createServer(async (request, response) => {
  const { status, body } = await text(request)
    .then((payload) => pay(request.headers['idempotency-key'] ?? randomUUID(), payload))
    .catch(() => ({ status: 400, body: { error: 'send an order and an amount as JSON' } }));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(PORT), '127.0.0.1');
