/** As `shop`, it passes each order on to WALLET_URL. As `wallet`, it debits at every request, and responds with the order as its id. */
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';

const [role, port] = process.argv.slice(2);

createServer(async ({ url }, response) => {
  const order = url.split('/').at(-1);
  if (role === 'wallet') appendFileSync(`${process.env.DATA}/${order}`, 'debit\n');
  else await fetch(`${process.env.WALLET_URL}/debits/${order}`, { method: 'POST' });
  response.setHeader('content-type', 'application/json').end(JSON.stringify({ id: order }));
}).listen(port, '127.0.0.1');
