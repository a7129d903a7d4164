// A payment service with authorize, capture and void. It charges at BANK_URL when a payment is captured.
// MUTANT names one mistake; without it the service is right.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { post } from './post.mjs';

const { MUTANT, BANK_URL, HOME, PORT } = process.env;
const file = `${HOME}/state.json`;
const state = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : { payments: {}, keys: {} };
function save() {
  if (MUTANT === 'volatile') return;
  writeFileSync(`${file}.new`, JSON.stringify(state));
  renameSync(`${file}.new`, file);
}

async function authorize(key, body) {
  const known = state.keys[key];
  if (known !== undefined && known.amount !== body.amount && MUTANT !== 'ignoresPayload') return [422, {}];
  if (known !== undefined) return [201, { id: MUTANT === 'freshId' ? crypto.randomUUID() : known.id }];
  if (MUTANT === 'checkThenAct') await new Promise((resolve) => setTimeout(resolve, 50));
  const id = `payment-${Object.keys(state.payments).length + 1}`;
  state.payments[id] = { id, ...body, status: 'authorized' };
  state.keys[key] = { id, amount: body.amount };
  save();
  return [201, { id }];
}

async function capture(payment) {
  if (payment.status === 'captured') return [200, {}];
  if (payment.status !== 'authorized' && payment.status !== 'capturing') return [400, {}];
  payment.status = 'capturing';
  save();
  const key = MUTANT === 'noProviderKey' ? undefined : payment.id;
  const { status } = await post(`${BANK_URL}/charges`, key, { order: payment.order });
  if (status !== 200 && status !== 402) return [502, {}];
  payment.status = status === 200 ? 'captured' : 'voided';
  save();
  return [status, {}];
}

function release(payment) {
  if (payment.status === 'captured' || payment.status === 'capturing') return [MUTANT === 'voidSaysOk' ? 200 : 409, {}];
  payment.status = 'voided';
  save();
  return [200, {}];
}

async function answer(request) {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  const all = Object.values(state.payments);
  if (request.method === 'GET') return [200, { data: all.filter(({ order }) => order === searchParams.get('order')) }];
  let text = '';
  for await (const part of request) text += part;
  const [, , id, verb] = pathname.split('/');
  if (id === undefined) return authorize(request.headers['idempotency-key'], JSON.parse(text));
  if (state.payments[id] === undefined) return [404, {}];
  return (verb === 'capture' ? capture : release)(state.payments[id]);
}

createServer(async (request, response) => {
  const [status, json] = await answer(request).catch(() => [400, {}]);
  response.writeHead(status).end(JSON.stringify(json));
}).listen(Number(PORT), '127.0.0.1');
