/**
 * Model-written hooks in front of a bank. The argument says how they learn what became of a capture: `asks` reads the bank's state,
 * and `notified` waits for its signed webhook. Both are right. `hasty` takes "pending" for captured, and `gloomy` for declined.
 */
import { createHmac } from 'node:crypto';
import { closeSync, existsSync, fsyncSync, openSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const [, , style] = process.argv;
const { BANK_URL, FINALITY_DATA_DIR, FINALITY_HOOKS_SECRET, PORT, SECRET } = process.env;
const [DONE, REFUSED, ABSENT, UNKNOWN] = [200, 402, 410, 500];

async function bank(path, key, body = {}) {
  const write = key && { method: 'POST', headers: { 'idempotency-key': key }, body: JSON.stringify(body) };
  const reply = await fetch(`${BANK_URL}/holds${path}`, { ...write, signal: AbortSignal.timeout(3000) });
  if (!reply.ok) throw new Error(`HTTP ${reply.status}`);
  return reply.json();
}

const holdOf = async (order) => bank(`/${(await bank('', order, { order })).id}`);
const noteOf = (order) => `${FINALITY_DATA_DIR}/${order}`;

const HOOKS = {
  '/reserve': async (key) => ({ held: DONE, failed: REFUSED })[(await holdOf(key)).status],
  async '/post'(key) {
    const hold = await holdOf(key);
    const { status } = hold.status === 'held' ? await bank(`/${hold.id}/capture`, `${key}-capture`) : hold;
    if (style === 'notified') return existsSync(noteOf(key)) ? DONE : UNKNOWN;
    return { done: DONE, failed: REFUSED, undone: REFUSED, pending: { hasty: DONE, gloomy: REFUSED }[style] }[status];
  },
  async '/release'(key) {
    const hold = await holdOf(key);
    const { status } = hold.status === 'held' ? await bank(`/${hold.id}/void`, `${key}-void`) : hold;
    return { undone: DONE, failed: DONE }[status];
  },
  async '/lookup'(key) {
    if (style === 'notified') return existsSync(noteOf(key)) ? DONE : ABSENT;
    return { done: DONE, pending: UNKNOWN }[(await holdOf(key)).status] ?? ABSENT;
  },
};

async function statusFor(request) {
  const body = await text(request);
  if (request.url !== '/events' && request.headers['finality-secret'] !== FINALITY_HOOKS_SECRET) return 401;
  if (request.url !== '/events') return HOOKS[request.url](new URLSearchParams(body).get('key'));
  if (request.headers.signature !== createHmac('sha256', SECRET).update(body).digest('hex')) return 401;
  writeFileSync(noteOf(JSON.parse(body).data.order), '', { flush: true });
  const folder = openSync(FINALITY_DATA_DIR);
  fsyncSync(folder);
  closeSync(folder);
  return 200;
}

createServer(async (request, response) => {
  response.writeHead((await statusFor(request).catch(() => UNKNOWN)) ?? UNKNOWN).end();
}).listen(PORT, '127.0.0.1');
