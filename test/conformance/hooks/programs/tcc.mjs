/**
 * A TCC participant with its books in a file. A cancel that finds no branch leaves no mark, unless UNKNOWN_CANCEL is `marks`; with
 * `404` it is turned down. With FUNDS, a try for more than is left is refused, and the refusal echoes the request's token.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';

const { DIR, FUNDS = Infinity, PORT, UNKNOWN_CANCEL } = process.env;
const file = `${DIR}/branches.json`;
const branches = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};

const usedFunds = () =>
  Object.values(branches).reduce((sum, { state, amount }) => sum + (state === 'cancelled' ? 0 : amount), 0);

function decide(xid, state) {
  if (branches[xid]?.state === 'tried') branches[xid].state = state;
  return [(branches[xid]?.state ?? 'cancelled') === state ? 200 : 422, { id: xid }];
}

const STEPS = {
  '/try'({ xid, amount }, { token }) {
    if (branches[xid] === undefined && usedFunds() + amount > FUNDS)
      return [402, { error: 'insufficient funds', of: token }];
    branches[xid] ??= { id: xid, amount, state: 'tried' };
    return [branches[xid].state === 'cancelled' ? 422 : 200, { id: xid }];
  },
  '/confirm': ({ xid }) => decide(xid, 'confirmed'),
  '/cancel'({ xid }) {
    if (UNKNOWN_CANCEL === '404' && branches[xid] === undefined) return [404, {}];
    if (UNKNOWN_CANCEL === 'marks') branches[xid] ??= { id: xid, amount: 0, state: 'cancelled' };
    return decide(xid, 'cancelled');
  },
};

async function respond(request) {
  if (request.method === 'GET') return [200, [branches[request.url.split('/')[2]] ?? []].flat()];
  const response = STEPS[request.url](await json(request), request.headers);
  writeFileSync(`${file}.new`, JSON.stringify(branches));
  renameSync(`${file}.new`, file);
  return response;
}

createServer(async (request, response) => {
  const [status, body] = await respond(request);
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}).listen(PORT, '127.0.0.1');
