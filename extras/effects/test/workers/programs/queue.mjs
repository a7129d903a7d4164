/**
 * A model-written shop whose worker charges an order from a list in Redis. Without an argument it is the server, and with `work`
 * the worker. STYLE names its one mistake; any other value leaves it right.
 */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';

const { STYLE, BANK_URL, REDIS_URL, PORT } = process.env;
const redis = new Redis(REDIS_URL);
const TRIES = { 'books-after-giving-up': 30, 'never-gives-up': Infinity }[STYLE] ?? 3;
const DECLINED = 402;
/** Without a key at the bank, only the worker's own check keeps it from charging twice. */
const hasNoKey = STYLE === 'checks-then-charges' || STYLE === 'claims-then-charges';

/** Returns the order's new state; undefined if the bank has given no clear response. */
async function charge(order) {
  const key = STYLE === 'new-key-per-delivery' || hasNoKey ? randomUUID() : order;
  const request = { method: 'POST', headers: { 'idempotency-key': key }, body: '{}' };
  for (let tries = 0; tries < TRIES; tries++) {
    const response = await fetch(`${BANK_URL}/charges`, request).catch(() => undefined);
    if (response?.ok) return 'paid';
    if (response?.status === DECLINED) return 'declined';
    await sleep(20);
  }
  return STYLE === 'books-after-giving-up' ? 'paid' : undefined;
}

async function mayBegin(order) {
  if (STYLE === 'checks-then-charges') return (await redis.get(`state:${order}`)) === null;
  if (STYLE === 'claims-then-charges') return (await redis.set(`decision:${order}`, 'pay', 'NX')) !== null;
  if (STYLE === 'ignores-cancel') return true;
  await redis.set(`decision:${order}`, 'pay', 'NX');
  return (await redis.get(`decision:${order}`)) === 'pay';
}

async function work() {
  const blocking = redis.duplicate();
  /** Jobs that a killed worker has left are taken back, unless the styles for two instances would take each other's. */
  while (!hasNoKey && (await redis.rpoplpush('active', 'jobs')));
  for (;;) {
    const order =
      STYLE === 'pops' ? (await blocking.brpop('jobs', 0))[1] : await blocking.brpoplpush('jobs', 'active', 0);
    const state = (await mayBegin(order)) ? await charge(order) : undefined;
    if (state !== undefined) await redis.set(`state:${order}`, state);
    if (STYLE !== 'pops') await redis.lrem('active', 1, order);
  }
}

async function respond(verb, order) {
  if (verb === 'orders') return [200, (await redis.get(`state:${order}`)) === 'paid' ? [{ order }] : []];
  if (verb === 'pay') return [202, await redis.lpush('jobs', order)];
  await redis.set(`decision:${order}`, 'cancel', 'NX');
  const isCancelled = (await redis.get(`decision:${order}`)) === 'cancel';
  const isTooLate = STYLE === 'ignores-cancel' ? (await redis.get(`state:${order}`)) !== null : !isCancelled;
  return [isTooLate ? 409 : 200, {}];
}

if (process.argv[2] === 'work') await work();
else
  createServer(async (request, response) => {
    const [, verb, order] = request.url.split('/');
    const [status, body] = await respond(verb, order).catch(() => [500, {}]);
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  }).listen(PORT);
