// Grants and revokes store credit. The state is an append-only log.
import { randomUUID } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { PORT, LOG_FILE, VARIANT } = process.env;
const credits = new Map();
const keys = new Map();

if (existsSync(LOG_FILE)) {
  for (const line of readFileSync(LOG_FILE, 'utf8').split('\n').filter(Boolean)) {
    const entry = JSON.parse(line);
    credits.set(entry.credit.id, entry.credit);
    if (entry.key && VARIANT !== 'keys-not-reloaded') keys.set(entry.key, entry);
  }
}

function record(entry, durable = true) {
  if (durable) appendFileSync(LOG_FILE, `${JSON.stringify(entry)}\n`);
  credits.set(entry.credit.id, entry.credit);
  if (entry.key) keys.set(entry.key, entry);
  return entry.credit;
}

async function handle(method, url, key, text) {
  if (url.pathname === '/health') return [200, {}];
  if (method === 'GET') return [200, { data: [...credits.values()].filter((c) => c.order === url.searchParams.get('order')) }];
  if (url.pathname === '/credits') {
    if (!key) return [400, { error: 'key required' }];
    const known = keys.get(key);
    if (known && known.text !== text && VARIANT !== 'payload-not-compared') return [422, { error: 'key reused' }];
    if (known) return [201, credits.get(known.credit.id)];
    const { order, amount } = JSON.parse(text);
    if (VARIANT === 'gap-after-key-check') await new Promise((resolve) => setTimeout(resolve, 15)); // risk scoring
    return [201, record({ key, text, credit: { id: randomUUID(), order, amount, status: 'active' } })];
  }
  const credit = credits.get(url.pathname.match(/^\/credits\/([^/]+)\/revoke$/)?.[1]);
  if (!credit) return [404, { error: 'not found' }];
  return [200, record({ credit: { ...credit, status: 'revoked' } }, VARIANT !== 'revoke-only-in-memory')];
}

createServer(async (req, res) => {
  let status, answer;
  try {
    let text = '';
    for await (const chunk of req) text += chunk;
    [status, answer] = await handle(req.method, new URL(req.url, 'http://localhost'), req.headers['idempotency-key'], text);
  } catch (error) {
    [status, answer] = [503, { error: error.message }];
  }
  res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
}).listen(Number(PORT), '127.0.0.1');
