// Authorizes, captures and voids a payment at a bank. STYLE chooses how it keeps a capture and a void apart.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const { BANK_URL, PORT, STYLE } = process.env;
const payments = new Map();

async function bank(path, key, body) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': key };
  const response = await fetch(BANK_URL + path, { method: 'POST', headers, body: JSON.stringify(body) });
  return { status: response.status, body: await response.json() };
}

async function authorize(order) {
  const { status, body } = await bank('/holds', `hold-${order}`, { order });
  if (status !== 200) return status === 402 ? 402 : 503;
  if (!payments.has(order)) payments.set(order, { hold: body.id, state: 'held' });
  return 200;
}

async function decide(order, decision) {
  const payment = payments.get(order);
  if (payment === undefined) return 404;
  // Right: a void that comes too late is a refund.
  if (STYLE === 'refunds' && decision === 'void') return voidOrRefund(order, payment);
  // Wrong: it acknowledges every decision after the first.
  if (payment.state !== 'held') return payment.state === decision || STYLE === 'agrees' ? 200 : 400;
  const { status } = await bank(`/holds/${payment.hold}/${decision}`, `${decision}-${order}`, { order });
  // Wrong: it takes the bank's 409, which means that the other decision has won, for "done already".
  const isDone = status === 200 || (STYLE === 'races' && status === 409);
  if (!isDone) return status === 409 || status === 402 ? 400 : 503;
  payment.state = decision;
  return 200;
}

async function voidOrRefund(order, { hold }) {
  const voided = await bank(`/holds/${hold}/void`, `void-${order}`, { order });
  const { status } = voided.status === 409 ? await bank(`/holds/${hold}/refund`, `refund-${order}`, { order }) : voided;
  return status === 200 ? 200 : 503;
}

createServer(async (request, response) => {
  const body = await json(request).catch(() => ({}));
  const [, , order = body.order, decision] = request.url.split('/');
  const status = await (decision === undefined ? authorize(order) : decide(order, decision)).catch(() => 503);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify({ id: order }));
}).listen(Number(PORT), '127.0.0.1');
