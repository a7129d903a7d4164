// A server whose memory of earlier orders could hide a fault, or look like one. STYLE chooses which. Each start adds a line to STARTS.
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { post } from './post.mjs';

const { STYLE, STARTS, BANK_URL, PORT } = process.env;
appendFileSync(STARTS, 'start\n');

const charge = (order, key = order) => post(`${BANK_URL}/charges`, key, { order });
const answerTo = ({ status }) => ([200, 402].includes(status) ? status : 503);
const paid = new Set();
let [left, tries, isBroken, rates, locks] = [4, 0, false];

const STYLES = {
  right: async (order) => answerTo(await charge(order)),
  // Wrong: a repeat pays again. It shows only while two more pieces are left.
  'sells-out': async (order) => (left-- > 0 ? answerTo(await charge(order, `${order}-${tries++}`)) : 400),
  // Wrong: it gives up after 30 tries, and reports success. Only a long outage shows that, and its stock is soon gone.
  async 'gives-up'(order) {
    if (!paid.has(order) && paid.size === Number(process.env.STOCK)) return 400;
    paid.add(order);
    for (let attempt = 0; attempt < 30 && (await charge(order)).status !== 200;) attempt++;
    return 200;
  },
  // Wrong: a lost reply is called a refusal. After one error it refuses every order for good.
  async breaker(order) {
    if (isBroken) return 400;
    const { status } = await charge(order);
    isBroken = status !== 200;
    return isBroken ? 400 : 200;
  },
  // Wrong: it takes an error of its first lookup of the rates for a payment.
  async 'cold-cache'(order) {
    rates ??= await fetch(`${BANK_URL}/rates`).then(
      ({ ok }) => ok || undefined,
      () => undefined,
    );
    return rates === undefined ? 200 : answerTo(await charge(order));
  },
  // Wrong: requests that come before its locks are set up each get their own.
  async 'lazy-locks'(order) {
    const own = locks ?? (await sleep(100, new Map()));
    locks = own;
    if (!own.has(order)) own.set(order, charge(order, `${order}-${tries++}`));
    return answerTo(await own.get(order));
  },
  // Right. Like a slow timer, one request of its life also reads the rates.
  async 'reads-once'(order) {
    if (++tries === Number(process.env.AT)) await fetch(`${BANK_URL}/rates`).catch(() => {});
    return STYLES.right(order);
  },
  // Right, but with each order it charges the earlier ones again under their keys.
  async reconciles(order) {
    for (const earlier of paid) await charge(earlier);
    paid.add(order);
    return answerTo(await charge(order));
  },
};

createServer(async (request, response) => {
  if (request.url === '/visit') return response.end('{}');
  const { order } = await json(request).catch(() => ({}));
  response.writeHead(order === undefined ? 400 : await STYLES[STYLE](order)).end('{}');
}).listen(PORT, '127.0.0.1');
