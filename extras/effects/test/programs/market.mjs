// A shop with accounts, bearer tokens and numbered carts. MUTANT lists its faults; without it the shop is right.
import { createHmac, randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { post } from './post.mjs';

const { MUTANT = '', BANK_URL, BANK_WEBHOOK_SECRET, HOME, PORT } = process.env;
const FILE = `${HOME}/market.json`;
const shop = existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : { users: {}, tokens: {}, carts: [] };
const life = randomUUID();

function save(thing, change) {
  Object.assign(thing, change);
  writeFileSync(`${FILE}.new`, JSON.stringify(shop));
  renameSync(`${FILE}.new`, FILE);
  return [200, thing];
}

const ACTIONS = {
  async pay(cart) {
    if (cart.state === 'paid') return [200, cart];
    if (!['open', 'paying'].includes(cart.state)) return [400];
    if (!MUTANT.includes('race')) save(cart, { state: 'paying' });
    const key = `${cart.user}-${cart.id}${MUTANT.includes('restart') ? life : ''}`;
    const { status, body } = await post(`${BANK_URL}/charges`, key, { customer: cart.user, amount: 900 });
    if (status === 402) return save(cart, { state: 'declined' }) && [402];
    if (status !== 200) return [503];
    return cart.state === 'cancelled' ? [400] : save(cart, { state: 'paid', charge: body.id });
  },
  async refund(cart) {
    if (cart.state !== 'paid') return [cart.state === 'refunded' ? 200 : 400];
    if (MUTANT.includes('keepsMoney')) return save(cart, { state: 'refunded' });
    const { status } = await post(`${BANK_URL}/charges/${cart.charge}/refund`, `${cart.charge}-refund`);
    return status === 200 ? save(cart, { state: 'refunded' }) : [503];
  },
  cancel: (cart) => (['open', 'cancelled'].includes(cart.state) ? save(cart, { state: 'cancelled' }) : [400]),
};

function answer({ url, headers }, body) {
  const [, first, id, action] = url.split('/');
  if (url === '/hooks/bank' && BANK_WEBHOOK_SECRET !== '')
    return [
      headers.signature === createHmac('sha256', `${BANK_WEBHOOK_SECRET}`).update(body).digest('hex') ? 200 : 400,
    ];
  const { email, password } = JSON.parse(body || '{}');
  if (first === 'register') return email in shop.users ? [409] : save(shop.users, { [email]: password }) && [201];
  if (first === 'login') {
    const token = randomUUID();
    return shop.users[email] === password ? save(shop.tokens, { [token]: email }) && [200, { token }] : [401];
  }
  const user = shop.tokens[headers.authorization?.replace('Bearer ', '')];
  if (first !== 'carts' || user === undefined) return [first === 'carts' ? 401 : 404];
  if (id === undefined)
    return save(shop.carts[shop.carts.push({ user, state: 'open' }) - 1], { id: shop.carts.length });
  const cart = shop.carts[id - 1];
  if (cart?.user !== user) return [404];
  return action === undefined ? [200, cart] : ACTIONS[action](cart);
}

createServer(async (request, response) => {
  const [status, json = {}] = await answer(request, await text(request).catch(() => ''));
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(json));
}).listen(PORT, '127.0.0.1');
