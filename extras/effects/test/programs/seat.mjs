// One seat, which a customer holds for five minutes. STYLE chooses what happens when the seat is held already.
import { createServer } from 'node:http';

const { PORT, STYLE } = process.env;
const HOLD_MS = 300_000;
let holds = [];
const liveHolds = () => holds.filter(({ end }) => end > Date.now());

const keepFirstHold = () => {
  holds = liveHolds().slice(0, 1);
};

function hold(order) {
  const [holder] = liveHolds();
  if (STYLE === 'checks' && holder !== undefined) return holder.order === order ? 200 : 400;
  // Wrong, unless a repair follows: nobody has looked whether the seat is free.
  holds.push({ order, end: Date.now() + HOLD_MS });
  return 200;
}

createServer((request, response) => {
  const [, path, order] = request.url.split('/');
  if (path === 'repair') keepFirstHold();
  if (path === 'holds' && request.method === 'POST') response.statusCode = hold(order);
  const own = liveHolds().filter((each) => each.order === order);
  response.end(JSON.stringify(path === 'surplus' ? liveHolds().slice(1) : own.map(() => ({ state: 'held' }))));
}).listen(Number(PORT), '127.0.0.1');
