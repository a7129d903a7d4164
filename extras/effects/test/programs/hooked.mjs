// A shop whose webhook makes the order. MUTANT names one mistake; without it the shop is right.
import { createHmac } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { post, send } from './post.mjs';

const { MUTANT, PSP_URL, SECRET, HOME, PORT } = process.env;
const rows = (table) => (existsSync(`${HOME}/${table}`) ? readFileSync(`${HOME}/${table}`, 'utf8').split('\n') : []);
const add = (table, row) => appendFileSync(`${HOME}/${table}`, `${row}\n`);
const seen = new Set();

async function complete({ id, cart }) {
  const wasThere = rows('orders').includes(cart);
  const { status } = await send('GET', `${PSP_URL}/payments/${id}`);
  if (status !== 200) return 503;
  if (MUTANT === 'checksFirst' ? !wasThere : !rows('orders').includes(cart)) add('orders', cart);
  return 200;
}

function webhook({ id, data }) {
  if (MUTANT === 'dropsUnknown' && !rows('payments').includes(`${data.cart} ${data.id}`)) return 200;
  if (MUTANT === 'acksFirst') return setTimeout(() => complete(data), 250) && 200;
  if (MUTANT !== 'neverChecks' && MUTANT !== 'remembersInMemory') return complete(data);
  if (MUTANT === 'neverChecks' || !seen.has(id)) add('orders', data.cart);
  seen.add(id);
  return 200;
}

async function checkout(cart) {
  const { status, body } = await post(`${PSP_URL}/payments`, cart, { cart });
  if (status === 200) add('payments', `${cart} ${body.id}`);
  return status === 200 || status === 402 ? status : 503;
}

/** The customer is back from the payment page. */
function back(cart) {
  if (rows('orders').includes(cart)) return 200;
  const id = rows('payments')
    .find((row) => row.startsWith(`${cart} `))
    ?.split(' ')[1];
  return MUTANT === 'impatient' ? 402 : MUTANT === 'checksFirst' ? complete({ id, cart }) : 202;
}

createServer(async (request, response) => {
  const [, action, cart] = request.url.split('/');
  const body = await text(request);
  const isSigned = request.headers.signature === createHmac('sha256', SECRET).update(body).digest('hex');
  const routes = { checkout, back, hook: () => (isSigned ? webhook(JSON.parse(body)) : 400), orders: () => 200 };
  const status = await routes[action](cart);
  response.writeHead(status).end(JSON.stringify(action === 'orders' ? rows('orders') : {}));
}).listen(Number(PORT), '127.0.0.1');
