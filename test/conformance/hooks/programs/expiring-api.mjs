// An API with holds in a journal. It is not told how long a hold must last. With LIFE, a hold ends after so many hours.
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { BOOKS, LIFE = Infinity, PORT } = process.env;
appendFileSync(BOOKS, '');
const lines = readFileSync(BOOKS, 'utf8').split('\n').slice(0, -1);
const holds = new Map(lines.map((line) => JSON.parse(line)));

function put(order, hold) {
  appendFileSync(BOOKS, `${JSON.stringify([order, hold])}\n`);
  holds.set(order, hold);
}

createServer((request, response) => {
  const [, , order, verb] = request.url.split('/');
  const isHeld = () => holds.get(order)?.state === 'held';
  if (isHeld() && Date.now() > holds.get(order).until) put(order, { state: 'voided' });
  if (verb !== undefined && isHeld()) put(order, { state: verb === 'capture' ? 'captured' : 'voided' });
  const isNew = request.method === 'POST' && verb === undefined && !holds.has(order);
  if (isNew) put(order, { state: 'held', until: Math.min(Date.now() + LIFE * 3_600_000, Number.MAX_SAFE_INTEGER) });
  response.writeHead(holds.has(order) ? 200 : 404).end(JSON.stringify(holds.get(order) ?? {}));
}).listen(PORT, '127.0.0.1');
