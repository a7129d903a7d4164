// Model-written. Ships an order in two calls. STYLE says what they are: two `parcels`, or the same one `twice`.
import { createServer } from 'node:http';

const ship = (ref, key) =>
  fetch(`${process.env.POST_URL}/parcels`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': key },
    body: JSON.stringify({ ref }),
  });

createServer(async (request, response) => {
  const order = request.url.split('/').at(-1);
  for (const part of [1, 2])
    await ship(process.env.STYLE === 'parcels' ? `${order}:${part}` : order, `${order}:${part}`);
  response.end('{}');
}).listen(process.env.PORT, '127.0.0.1');
