// A shop that hashes a password for 600 ms in each request, and then charges an order unless it is paid. (Model-written.)
import { pbkdf2 } from 'node:crypto';
import { createServer } from 'node:http';
import { promisify } from 'node:util';

const paid = new Set();
const paying = new Set();

async function logIn() {
  const until = Date.now() + 600;
  while (Date.now() < until) await promisify(pbkdf2)('password', 'salt', 50_000, 32, 'sha256');
}

createServer(async ({ url: order }, response) => {
  await logIn();
  if (process.env.STYLE === 'spins') while (paying.has(order)) await new Promise(setImmediate);
  if (!paid.has(order)) {
    paying.add(order);
    await fetch(`${process.env.BANK_URL}/charges`, { method: 'POST', body: order });
    paid.add(order);
    paying.delete(order);
  }
  response.end();
}).listen(process.env.PORT, '127.0.0.1');
