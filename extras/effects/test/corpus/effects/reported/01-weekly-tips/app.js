import fs from 'node:fs';
import http from 'node:http';
import path from 'node:path';
import { randomUUID } from 'node:crypto';

const REPAIRED = process.env.TWIN === 'repaired';
const WALLET_URL = process.env.WALLET_URL ?? 'http://127.0.0.1:9000';
const dir = path.join(process.env.DATA_DIR ?? '.', 'weeks');
const isId = (v) => typeof v === 'string' && /^[\w-]{1,64}$/.test(v);
const parse = (raw) => { try { return JSON.parse(raw) ?? {}; } catch { return {}; } };
const isCount = (v) => Number.isInteger(v) && v > 0 && v <= 1e7;

function load(id) {
  const file = path.join(dir, `${id}.json`);
  return fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : null;
}

function save(week) {
  const file = path.join(dir, `${week.id}.json`);
  fs.writeFileSync(`${file}.tmp`, JSON.stringify(week), { flush: true });
  fs.renameSync(`${file}.tmp`, file);
  const fd = fs.openSync(dir, 'r');
  try { fs.fsyncSync(fd); } finally { fs.closeSync(fd); }
}

const view = ({ id, tips, status, payment_id }) => ({ id, tips, status, payment_id });

function closeWeek({ id, tips }) {
  if (!isId(id) || !Array.isArray(tips) || !tips.length || !tips.every((t) => isId(t?.address) && isCount(t.sats))) {
    return [400, { error: 'invalid' }];
  }
  tips = tips.map(({ address, sats }) => ({ address, sats }));
  const known = load(id);
  if (known) return JSON.stringify(known.tips) === JSON.stringify(tips) ? [200, view(known)] : [409, { error: 'id_in_use' }];
  const week = { id, uuid: randomUUID(), tips, status: 'due', payment_id: null };
  save(week);
  return [200, view(week)];
}

async function donate(week) {
  if (REPAIRED && week.status === 'paid') return [200, view(week)];
  const reply = await fetch(`${WALLET_URL}/payments`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': REPAIRED ? week.uuid : randomUUID() },
    body: JSON.stringify({ label: week.id, outputs: week.tips }),
    signal: AbortSignal.timeout(10000),
  });
  if (reply.status === 402) return [402, { error: 'insufficient_funds' }];
  if (!reply.ok) throw new Error(`wallet answered ${reply.status}`);
  const paid = { ...week, status: 'paid', payment_id: (await reply.json()).id };
  save(paid);
  return [200, view(paid)];
}

async function route(req, raw) {
  if (req.url === '/health') return [200, { ok: true }];
  if (req.method === 'POST' && req.url === '/weeks') return closeWeek(parse(raw));
  const [, id, action] = req.url.match(/^\/weeks\/([\w-]{1,64})(\/donate)?$/) ?? [];
  const week = id && load(id);
  if (week && req.method === 'GET' && !action) return [200, view(week)];
  if (week && req.method === 'POST' && action) return donate(week);
  return [404, { error: 'not_found' }];
}

fs.mkdirSync(dir, { recursive: true });
if (process.argv[2] !== 'migrate') {
  http.createServer(async (req, res) => {
    let status, answer;
    try {
      const chunks = [];
      for await (const chunk of req) chunks.push(chunk);
      [status, answer] = await route(req, Buffer.concat(chunks).toString());
    } catch (err) {
      console.error(err.message);
      [status, answer] = [503, { error: 'try_again' }];
    }
    res.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
  }).listen(Number(process.env.PORT ?? 8080), '127.0.0.1');
}
