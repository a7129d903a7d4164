// A payment service that knows nothing of the protocol. Its books are in memory, to keep the example small.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const fundsByAccount = new Map();
const authorizations = [];
const byIdempotencyKey = new Map();

/** An authorization that was neither captured nor voided in time has expired. */
function current(authorization) {
  if (authorization.status === 'authorized' && authorization.expiresAt < Date.now()) authorization.status = 'voided';
  return authorization;
}

function balanceOf(account) {
  const ofAccount = authorizations.filter((each) => each.account === account).map(current);
  const sumOf = (status) =>
    ofAccount.filter((each) => each.status === status).reduce((sum, { amount }) => sum + amount, 0);
  const [held, paid] = [sumOf('authorized'), sumOf('captured')];
  return { free: (fundsByAccount.get(account) ?? 0) - held - paid, held, paid };
}

function authorize({ account, amount, reference, ttlSeconds }, idempotencyKey) {
  if (!byIdempotencyKey.has(idempotencyKey)) {
    const status = balanceOf(account).free >= amount ? 'authorized' : 'declined';
    const expiresAt = Date.now() + 1000 * ttlSeconds;
    authorizations.push({ id: authorizations.length, account, amount, reference, status, expiresAt });
    byIdempotencyKey.set(idempotencyKey, authorizations.at(-1));
  }
  const authorization = current(byIdempotencyKey.get(idempotencyKey));
  return [authorization.status === 'declined' ? 402 : 200, authorization];
}

function end(id, status) {
  const authorization = current(authorizations[id]);
  if (authorization.status === 'authorized') authorization.status = status;
  return [authorization.status === status ? 200 : 409, authorization];
}

async function route(request) {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  const [, collection, id, verb] = pathname.split('/');
  if (collection === 'accounts') {
    if (request.method === 'PUT') fundsByAccount.set(id, (await json(request)).funds);
    return [200, balanceOf(id)];
  }
  if (request.method === 'GET')
    return [200, authorizations.filter(({ reference }) => reference === searchParams.get('reference')).map(current)];
  if (id === undefined) return authorize(await json(request), request.headers['idempotency-key']);
  return end(id, verb === 'capture' ? 'captured' : 'voided');
}

createServer(async (request, response) => {
  const [status, body] = await route(request).catch((error) => [400, { error: error.message }]);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(process.env.PORT, '127.0.0.1');
