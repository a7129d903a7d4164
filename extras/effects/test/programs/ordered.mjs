// A shop that holds a payment and captures it, and takes its own state from the provider's events.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { post } from './post.mjs';

const { MUTANT, PSP_URL, PORT } = process.env;
const [ids, orders] = [new Map(), new Map()];

/** `lastWins` needs no event to be in time, but needs them in order. `impatient` takes any order, but cannot wait. */
function hook({ data: { cart, status } }) {
  if (MUTANT === 'lastWins' || orders.get(cart)?.status !== 'done') orders.set(cart, { cart, status });
  return 200;
}

async function hold(cart) {
  const { status, body } = await post(`${PSP_URL}/payments`, cart, { cart });
  ids.set(cart, body.id);
  return status;
}

async function capture(cart) {
  const { status } = await post(`${PSP_URL}/payments/${ids.get(cart)}/capture`, `${cart}/capture`, {});
  return MUTANT === 'impatient' && !orders.has(cart) ? 402 : status;
}

createServer(async (request, response) => {
  const [, action, cart] = request.url.split('/');
  const body = await text(request);
  const status = await { hold, capture, hook: () => hook(JSON.parse(body)), orders: () => 200 }[action](cart);
  response.writeHead(status).end(JSON.stringify(action === 'orders' ? [...orders.values()] : {}));
}).listen(Number(PORT), '127.0.0.1');
