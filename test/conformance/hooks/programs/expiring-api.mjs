// An API with holds in a journal. It is not told how long a hold must last. With LIFE, a hold ends after so many hours.
// With CAPTURES_EXPIRED, the capture of such a hold takes the money anew.
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BOOKS, CAPTURES_EXPIRED, LIFE = Infinity, PORT } = process.env;
appendFileSync(BOOKS, '');
const lines = readFileSync(BOOKS, 'utf8').split('\n').slice(0, -1);
const holds = new Map(lines.map((line) => JSON.parse(line)));

function put(order, hold) {
  appendFileSync(BOOKS, `${JSON.stringify([order, hold])}\n`);
  holds.set(order, hold);
}

const stateOf = ({ state, until }) => (state === 'held' && Date.now() > until ? 'expired' : state);

const sumOf = (account, state) =>
  [...holds.values()]
    .filter((hold) => hold.account === account && stateOf(hold) === state)
    .reduce((sum, { amount }) => sum + Number(amount), 0);

createServer(async (request, response) => {
  const [, kind, order, verb] = request.url.split('/');
  const body = await text(request);
  if (kind === 'accounts')
    return response.end(JSON.stringify({ held: sumOf(order, 'held'), paid: sumOf(order, 'captured') }));
  const move = (state) => put(order, { ...holds.get(order), state });
  const isHeld = () => holds.get(order)?.state === 'held';
  if (isHeld() && stateOf(holds.get(order)) === 'expired' && !CAPTURES_EXPIRED) move('voided');
  if (verb !== undefined && isHeld()) move(verb === 'capture' ? 'captured' : 'voided');
  const isNew = request.method === 'POST' && verb === undefined && !holds.has(order);
  const until = Math.min(Date.now() + LIFE * 3_600_000, Number.MAX_SAFE_INTEGER);
  if (isNew) put(order, { ...JSON.parse(body), state: 'held', until });
  response.writeHead(holds.has(order) ? 200 : 404).end(JSON.stringify(holds.get(order) ?? {}));
}).listen(PORT, '127.0.0.1');
