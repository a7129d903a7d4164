// A booth with one seat for each show. The customer pays on a page, and a webhook books the seat or pays the money back.
// MUTANT names one mistake; without it the booth is right. It is never killed, so it keeps its state in memory.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { post, send } from './post.mjs';

const { MUTANT, ONLY_UNPAID, PAUSE_MS, PSP_URL, PORT } = process.env;
const carts = new Map();
const paidFor = (show) => [...carts.values()].filter((each) => each.show === show && each.state === 'paid');
const lookUp = ({ payment }) => send('GET', `${PSP_URL}/payments/${payment}`);
const refund = ({ payment }) => post(`${PSP_URL}/payments/${payment}/refund`, `refund-${payment}`, {});

async function checkout(name, show) {
  if (!carts.has(name)) {
    if (paidFor(show).length > 0) return 409;
    carts.set(name, { show, state: 'open' });
  }
  const cart = carts.get(name);
  if (cart.state === 'cancelled') return 409;
  const { body } = await post(`${PSP_URL}/payments`, name, { cart: name });
  // Nobody sees the page of a cart that was cancelled meanwhile, so nobody pays on it.
  if (cart.state === 'cancelled') return 409;
  cart.payment = body.id;
  return 202;
}

async function book(cart) {
  if (cart.payment === undefined) return 200;
  const first = { state: cart.state, isTaken: paidFor(cart.show).length > 0 };
  await lookUp(cart);
  const state = MUTANT === 'readsCartFirst' ? first.state : cart.state;
  const isTaken = MUTANT === 'readsSeatFirst' ? first.isTaken : paidFor(cart.show).length > 0;
  if (state === 'paid') return 200;
  const isWanted = state === 'open' || MUTANT === 'ignoresCancel';
  cart.state = isWanted && (!isTaken || MUTANT === 'ignoresSeat') ? 'paid' : 'cancelled';
  if (cart.state === 'cancelled') await refund(cart);
  return 200;
}

/** Like a loop over stored events, which may be slow. */
function bookLater(cart) {
  setTimeout(() => lookUp(cart).then(() => setTimeout(() => book(cart), Number(PAUSE_MS))), 100);
  return 200;
}

async function cancel(name) {
  if (!carts.has(name)) carts.set(name, {});
  const cart = carts.get(name);
  if (ONLY_UNPAID && cart.state === 'paid') return 409;
  const first = cart.state;
  if (cart.payment !== undefined) await lookUp(cart);
  const state = MUTANT === 'cancelReadsFirst' ? first : cart.state;
  cart.state = 'cancelled';
  if (state === 'paid') await refund(cart);
  return 200;
}

createServer(async (request, response) => {
  const [, action, name, show] = request.url.split('/');
  const body = await text(request);
  const hook = ({ type, data }) =>
    type === 'payment.done' ? (PAUSE_MS ? bookLater : book)(carts.get(data.cart)) : 200;
  const status = await ({ checkout, cancel, hook: () => hook(JSON.parse(body)) }[action]?.(name, show) ?? 200);
  const answers = { paid: carts.get(name)?.state === 'paid' ? [name] : [], oversold: paidFor(name).length > 1 };
  response.writeHead(status).end(JSON.stringify(answers[action] ?? {}));
}).listen(Number(PORT), '127.0.0.1');
