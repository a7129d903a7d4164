/**
 * As `shop`, it passes each order on to WALLET_URL, and tries again after an error. As `wallet`, it debits at every request, and responds
 * with the order as its id. As `busy-wallet`, it debits each order once, and responds to its first request with 503.
 */
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [role, port] = process.argv.slice(2);
const requests = new Map();

createServer(async ({ url }, response) => {
  const order = url.split('/').at(-1);
  const count = requests.set(order, (requests.get(order) ?? 0) + 1).get(order);
  const askWallet = () => fetch(`${process.env.WALLET_URL}/debits/${order}`, { method: 'POST' });
  if (role === 'busy-wallet' && count === 1) return response.writeHead(503).end();
  if (role === 'shop' && !(await askWallet()).ok) await askWallet();
  if (role === 'wallet' || (role === 'busy-wallet' && count === 2))
    appendFileSync(`${process.env.DATA}/${order}`, 'debit\n');
  response.setHeader('content-type', 'application/json').end(JSON.stringify({ id: order }));
}).listen(port, '127.0.0.1');
