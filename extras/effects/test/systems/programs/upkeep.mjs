/**
 * A model-written shop whose worker charges an order from a list in Redis. It is right. Some seconds after its very first job, the
 * worker also tidies a set, as a job queue does when it finds that a heartbeat has expired. The file MARKER remembers that job.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Redis } from 'ioredis';

const { BANK_URL, MARKER, REDIS_URL } = process.env;
const TIDIES_AFTER_MS = 20_000;
const redis = new Redis(REDIS_URL);

async function work() {
  const blocking = redis.duplicate();
  for (;;) {
    const [, order] = await blocking.brpop('jobs', 0);
    await fetch(`${BANK_URL}/charges`, { method: 'POST', headers: { 'idempotency-key': order }, body: '{}' });
    await redis.sadd(`records:${order}`, 'paid');
    if (existsSync(MARKER)) continue;
    writeFileSync(MARKER, '');
    setTimeout(() => redis.sadd('tidied', 'worker'), TIDIES_AFTER_MS);
  }
}

if (process.argv[2] === 'worker') await work();
else
  createServer(async (request, response) => {
    const [, verb, order] = request.url.split('/');
    if (verb === 'records') return response.end(JSON.stringify(await redis.smembers(`records:${order}`)));
    await redis.lpush('jobs', order);
    response.writeHead(202).end();
  }).listen(5000);
