// A shop with a payment page. MUTANT says what its webhook does wrong.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const { PORT, BANK_URL, MUTANT } = process.env;
const orders = new Map();

const routes = {
  async checkout(name) {
    if (orders.has(name)) return orders.get(name).state === 'closed' ? 422 : 200;
    const page = await fetch(`${BANK_URL}/pages?order=${name}`, { method: 'POST' });
    if (page.ok) orders.set(name, { id: (await page.json()).id, state: 'open' });
    return page.status;
  },
  close(name) {
    if (orders.get(name)?.state !== 'paid') orders.set(name, { ...orders.get(name), state: 'closed' });
    return 200;
  },
  async hook(_, request) {
    const order = orders.get((await json(request)).data.order);
    if (MUTANT === 'drops' || (MUTANT === 'ignoresLate' && order.state === 'closed')) return 200;
    if (MUTANT === 'refusesLate' && order.state === 'closed') return 400;
    if (!(await fetch(`${BANK_URL}/pages/${order.id}`)).ok) return MUTANT === 'swallows' ? 200 : 503;
    order.state = 'paid';
    return 200;
  },
};

createServer(async (request, response) => {
  const [, route, name] = request.url.split('/');
  response.statusCode = (await routes[route]?.(name, request)) ?? 200;
  response.end(JSON.stringify({ state: orders.get(name)?.state ?? 'none' }));
}).listen(PORT, '127.0.0.1');
