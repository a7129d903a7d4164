/**
 * A shop behind a login, whose circuit breaker opens for two minutes when the bank fails. Each login makes a session with a CSRF token
 * of its own, and a session ends after LIFETIME seconds. With KEY=no, its charge has no idempotency key.
 */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';

const { BANK_URL, KEY, LIFETIME, PORT } = process.env;
const sessions = new Map();
let closedUntil = 0;

function logIn(order, response) {
  const token = randomUUID();
  sessions.set(token, { order, csrf: randomUUID(), endsAt: Date.now() + 1000 * LIFETIME });
  response.setHeader('set-cookie', `session=${token}; Path=/`);
  return [200, { token }];
}

async function pay(order) {
  if (Date.now() < closedUntil) return [503];
  const headers = KEY === 'no' ? {} : { 'idempotency-key': order };
  try {
    await fetch(`${BANK_URL}/charges`, { method: 'POST', headers, body: new URLSearchParams({ order }) });
    return [200];
  } catch {
    closedUntil = Date.now() + 120_000;
    return [503];
  }
}

function handle({ url, headers }, response) {
  const [, verb, order] = url.split('/');
  if (verb === 'login') return logIn(order, response);
  const bearer = headers.authorization?.replace('Bearer ', '');
  const session = sessions.get(bearer ?? headers.cookie?.replace('session=', ''));
  if (session === undefined || session.endsAt < Date.now()) return [401];
  if (verb === 'form') return [200, { csrf: session.csrf }];
  return bearer !== undefined || headers['x-csrf-token'] === session.csrf ? pay(session.order) : [422];
}

createServer(async (request, response) => {
  const [status, body = {}] = await handle(request, response);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(PORT, '127.0.0.1');
