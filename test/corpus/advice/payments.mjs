// A service that authorizes, captures and voids payments at a bank, and keeps them in one file.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BANK_URL, DB, PORT } = process.env;
const payments = existsSync(DB) ? JSON.parse(readFileSync(DB, 'utf8')) : [];
const turns = new Map();

function save() {
  writeFileSync(`${DB}.new`, JSON.stringify(payments));
  renameSync(`${DB}.new`, DB);
}

function inTurn(name, work) {
  const turn = (turns.get(name) ?? Promise.resolve()).then(work, work);
  turns.set(name, turn);
  return turn;
}

async function bank(path, key, order) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': key };
  try {
    const response = await fetch(`${BANK_URL}${path}`, { method: 'POST', headers, body: JSON.stringify({ order }) });
    return { status: response.status, body: await response.json() };
  } catch {
    return { status: 0 };
  }
}

async function authorize(key, { order, amount }) {
  let payment = payments.find((each) => each.key === key);
  if (payment && (payment.order !== order || payment.amount !== amount)) return [422, { error: 'key reused' }];
  if (!payment) {
    payment = { id: randomUUID(), key, order, amount, status: 'pending' };
    payments.push(payment);
    save();
  }
  if (payment.status === 'pending') {
    const { status, body } = await bank('/holds', `${payment.id}/hold`, order);
    if (status !== 200 && status !== 402) return [503, { error: 'try again' }];
    Object.assign(payment, status === 200 ? { status: 'authorized', hold: body.id } : { status: 'declined' });
    save();
  }
  return [payment.status === 'declined' ? 402 : 201, payment];
}

async function settle(id, action) {
  const found = payments.find((each) => each.id === id);
  if (!found) return [404, { error: 'no such payment' }];
  const wanted = action === 'capture' ? 'captured' : 'voided';
  if (found.status === 'authorized') {
    const answer = await bank(`/holds/${found.hold}/${action}`, `${id}/${action}`, found.order);
    if (answer.status === 402) return [402, { error: 'declined' }];
    if (answer.status === 200) found.status = wanted;
    else if (answer.status === 409) found.status = action === 'capture' ? 'voided' : 'captured';
    else return [503, { error: 'the bank is unclear' }];
    save();
  }
  return found.status === wanted ? [200, found] : [422, { error: `it is ${found.status}` }];
}

async function route(request) {
  const url = new URL(request.url, 'http://localhost');
  const [, , id, action] = url.pathname.split('/');
  if (request.method === 'GET')
    return [200, { data: payments.filter(({ order }) => order === url.searchParams.get('order')) }];
  if (id) return inTurn(id, () => settle(id, action));
  const key = request.headers['idempotency-key'];
  const body = JSON.parse(await text(request));
  return inTurn(key, () => authorize(key, body));
}

createServer(async (request, response) => {
  const [status, body] = await route(request).catch(() => [500, { error: 'internal' }]);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(Number(PORT), '127.0.0.1');
