// A shop with one seat: a login by form and cookie, a cart by GraphQL, and payments by REST. MUTANT chooses a fault.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { post } from './post.mjs';

const { MUTANT, BANK_URL, HOME, PORT } = process.env;
const FILE = `${HOME}/shop.json`;
const shop = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : { free: 1, carts: {} };

function save(cart, change, seats = 0) {
  Object.assign(cart, change);
  shop.free += seats;
  writeFileSync(`${FILE}.new`, JSON.stringify(shop));
  renameSync(`${FILE}.new`, FILE);
}

async function giveBack(cart, cents) {
  if (cart.state !== 'paid' || cents > 900) return MUTANT === 'grantsAll' ? 200 : 400;
  const key = MUTANT === 'givesAgain' ? String(Math.random()) : `${cart.id}-part`;
  const { status } = await post(
    `${BANK_URL}/charges/${cart.charge}/refund`,
    key,
    MUTANT === 'givesAll' ? {} : { cents },
  );
  return status === 200 ? 200 : 503;
}

const ACTIONS = {
  async pay(cart) {
    if (cart.state === 'open') {
      if (shop.free < 1 && MUTANT !== 'oversells') return 400;
      if (MUTANT === 'takesSeatLate') save(cart, { state: 'paying' });
      else save(cart, { state: 'paying' }, -1);
    }
    if (cart.state !== 'paying') return cart.state === 'paid' ? 200 : 400;
    const { status, body } = await post(`${BANK_URL}/charges`, cart.id, { cart: cart.id, cents: 900 });
    if (status === 402) save(cart, { state: 'declined' }, 1);
    else if (status === 200) save(cart, { state: 'paid', charge: body.id }, MUTANT === 'takesSeatLate' ? -1 : 0);
    return [200, 402].includes(status) ? status : 503;
  },
  async refund(cart) {
    if (cart.state !== 'paid') return cart.state === 'refunded' ? 200 : 400;
    const { status } = await post(`${BANK_URL}/charges/${cart.charge}/refund`, `${cart.id}-refund`);
    if (status === 200) save(cart, { state: 'refunded' }, MUTANT === 'keepsSeat' ? 0 : 1);
    return status === 200 ? 200 : 503;
  },
  // A gift back of 300 cents, and one of more than was paid.
  goodwill: (cart) => giveBack(cart, 300),
  windfall: (cart) => giveBack(cart, 5_000),
  async cancel(cart) {
    if (!['open', 'cancelled'].includes(cart.state) && MUTANT !== 'cancelsPaid') return 400;
    save(cart, { state: 'cancelled' });
    return 200;
  },
};

// The requests for one cart wait for each other.
const queues = new Map();
const inTurn = (cart, work) => queues.set(cart, Promise.resolve(queues.get(cart)).then(work)).get(cart);

createServer(async (request, response) => {
  const send = (status, json = {}, headers = {}) => response.writeHead(status, headers).end(JSON.stringify(json));
  const body = await text(request).catch(() => '');
  const [, first, id, action] = request.url.split('/');
  const user = /user=([\w-]+)/.exec(request.headers.cookie ?? '')?.[1];
  if (first === 'stock') return send(200, { free: shop.free });
  if (first === 'login') {
    const cookie = `user=${new URLSearchParams(body).get('user')}; HttpOnly`;
    return send(303, {}, { location: '/', 'set-cookie': cookie, 'x-csrf': 'token-1' });
  }
  if (user === undefined || request.headers['x-csrf'] !== 'token-1') return send(401);
  if (first === 'graphql') {
    const { query, variables } = JSON.parse(body);
    if (!query.includes('{id}') || variables.seat !== 'A1') return send(200, { errors: [{ message: 'no such seat' }] });
    const cart = { id: `cart-${Object.keys(shop.carts).length + 1}`, user, state: 'open' };
    save(shop.carts, { [cart.id]: cart });
    return send(200, { data: { addCart: { id: cart.id } } });
  }
  const cart = shop.carts[id];
  if (cart?.user !== user) return send(404);
  if (action === undefined) return send(200, { state: cart.state, cents: MUTANT === 'booksEuros' ? 9 : 900 });
  send(await inTurn(cart, () => ACTIONS[action](cart)));
}).listen(PORT, '127.0.0.1');
