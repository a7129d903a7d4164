// Authorize, capture and void in front of an acquirer. Each intent is saved first, then driven to its end.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { PORT, DB_FILE, ACQUIRER_URL, VARIANT } = process.env;
const payments = existsSync(DB_FILE) ? JSON.parse(readFileSync(DB_FILE, 'utf8')) : [];
const interrupted = new Set(payments.filter((p) => p.status === 'authorizing'));
const locks = new Map();

function update(payment, changes) {
  Object.assign(payment, changes);
  writeFileSync(`${DB_FILE}.new`, JSON.stringify(payments));
  renameSync(`${DB_FILE}.new`, DB_FILE);
}

function locked(payment, work) {
  const result = (locks.get(payment) ?? Promise.resolve()).then(work);
  locks.set(payment, result.catch(() => {}));
  return result;
}

async function acquirer(path, key, body = {}) {
  const headers = { 'content-type': 'application/json', 'idempotency-key': VARIANT === 'fresh-acquirer-key' ? randomUUID() : key };
  const res = await fetch(ACQUIRER_URL + path, { method: 'POST', headers, body: JSON.stringify(body) });
  const json = await res.json();
  if (res.ok) return json;
  if (res.status === 402) return null;
  throw new Error(`acquirer answered ${res.status}`);
}

async function settle(p) {
  if (p.status === 'authorizing') {
    const auth = await acquirer('/auths', `${p.id}-auth`, { order: p.order, amount: p.amount }).catch((error) => {
      if (VARIANT === 'recovery-gives-up' && interrupted.has(p)) return null;
      throw error;
    });
    update(p, auth ? { status: 'authorized', auth: auth.id } : { status: 'declined' });
  } else if (p.status === 'capturing') {
    const captured = await acquirer(`/auths/${p.auth}/capture`, `${p.id}-capture`);
    const otherwise = VARIANT === 'declined-capture-closes' ? 'voided' : 'authorized';
    update(p, { status: captured ? 'captured' : otherwise });
  } else if (p.status === 'voiding') {
    if (VARIANT === 'voided-before-acquirer') update(p, { status: 'voided' });
    await acquirer(`/auths/${p.auth}/void`, `${p.id}-void`);
    update(p, { status: 'voided' });
  }
}

const view = ({ id, order, status }) => ({ id, order, status });

async function handle(method, url, key, text) {
  if (url.pathname === '/health') return [200, {}];
  if (method === 'GET') return [200, { data: payments.filter((p) => p.order === url.searchParams.get('order')).map(view) }];
  if (url.pathname === '/payments') {
    if (!key) return [400, { error: 'key required' }];
    let p = payments.find((other) => other.key === key);
    if (p && p.text !== text) return [422, { error: 'key reused' }];
    if (!p) {
      const { order, amount } = JSON.parse(text);
      payments.push((p = { id: randomUUID(), key, text, order, amount }));
      update(p, { status: 'authorizing' });
    }
    await locked(p, () => settle(p));
    return [p.status === 'declined' ? 402 : 201, view(p)];
  }
  const [, id, action] = url.pathname.match(/^\/payments\/([^/]+)\/(capture|void)$/) ?? [];
  const p = payments.find((other) => other.id === id);
  if (!p) return [404, { error: 'not found' }];
  const [during, goal] = action === 'capture' ? ['capturing', 'captured'] : ['voiding', 'voided'];
  return locked(p, async () => {
    await settle(p);
    if (p.status === 'authorized') {
      update(p, { status: during });
      await settle(p);
    }
    return [p.status === goal ? 200 : 422, view(p)];
  });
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
