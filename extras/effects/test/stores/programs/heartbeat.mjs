/** With the argument `beat`, it only writes a heartbeat. Otherwise it marks an order and then enters it, under keys of the same shape. */
import { Redis } from 'ioredis';
import { ignore, STYLE, serve } from './serve.mjs';

const redis = new Redis(process.env.STORE_URL).on('error', ignore);

async function enter(id) {
  if (await redis.get(`${id}-seen`)) return 200;
  for (const key of STYLE === 'right' ? [id, `${id}-seen`] : [`${id}-seen`, id]) await redis.set(key, 'entered');
  return 200;
}

if (process.argv[2] === 'beat') setInterval(() => redis.set('shop-1', Date.now()), Number(process.env.BEAT_MS));
else serve(enter);
