/**
 * A model-written shop whose worker charges an order from a list in Redis. It is wrong: the worker moves its very first job to a second
 * list after some seconds, and repeats the charge of such a job without a key. The file MARKER remembers that job.
 */
import { existsSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { Redis } from 'ioredis';

const { BANK_URL, MARKER, REDIS_URL } = process.env;
const DEFERS_FOR_MS = 20_000;
const redis = new Redis(REDIS_URL);

async function charge(headers) {
  const request = () => fetch(`${BANK_URL}/charges`, { method: 'POST', headers, body: '{}' });
  await request().catch(request);
}

async function work() {
  const blocking = redis.duplicate();
  for (;;) {
    const [list, order] = await blocking.brpop('jobs', 'later', 0);
    if (list === 'later') await charge({});
    else if (existsSync(MARKER)) await charge({ 'idempotency-key': order });
    else {
      writeFileSync(MARKER, '');
      setTimeout(() => redis.lpush('later', order), DEFERS_FOR_MS);
    }
  }
}

if (process.argv[2] === 'worker') await work();
else
  createServer(async (request, response) => {
    await redis.lpush('jobs', request.url.split('/')[2]);
    response.writeHead(202).end();
  }).listen(5000);
