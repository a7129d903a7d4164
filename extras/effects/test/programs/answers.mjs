// A service that charges under the client's key. STYLE says how it answers; with MUTANT it takes a lost reply for a failure.
import { createServer } from 'node:http';

const { STYLE, MUTANT, BANK_URL, PORT } = process.env;
const UUID = /^"[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}"$/;
let answers = 0;

async function charge(key) {
  try {
    const { ok, status } = await fetch(`${BANK_URL}/charges`, { method: 'POST', headers: { 'idempotency-key': key } });
    return ok ? 'Settled' : status === 402 ? 'Failed' : 'Unclear';
  } catch {
    return MUTANT ? 'Failed' : 'Unclear';
  }
}

createServer(async ({ url, headers }, response) => {
  const send = (status, json, location) =>
    response.writeHead(status, location && { location }).end(JSON.stringify(json));
  const key = headers['idempotency-key'];
  if (STYLE === 'quoted' && !UUID.test(key)) return send(400, { error: 'the key must be a quoted UUID' });
  if (STYLE === 'slash' && url === '/pay') return send(307, {}, '/pay/');
  if (STYLE === 'queued') {
    if (!MUTANT) setTimeout(() => charge(key), 20);
    return send(200, { state: 'Queued' });
  }
  const state = await charge(key);
  if (STYLE === 'redirect') return send(303, {}, `/${state.toLowerCase()}?n=${++answers}`);
  send(200, { id: key, state: STYLE === 'untrue' ? 'Settled' : state, createdAt: Date.now() });
}).listen(PORT, '127.0.0.1');
