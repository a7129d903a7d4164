/** Adds an entry under a lock of 30 s, which LOCK takes by a `script` or a `command`. Unless STYLE is `right`, its mark is a second write. */
import { Redis } from 'ioredis';
import { ignore, STYLE, serve } from './serve.mjs';

const redis = new Redis(process.env.STORE_URL).on('error', ignore);
const take = (lock) =>
  process.env.LOCK === 'script'
    ? redis.eval("return redis.call('set', KEYS[1], 1, 'NX', 'EX', 30)", 1, lock)
    : redis.set(lock, 1, 'NX', 'EX', 30);

serve(async (order) => {
  if (!(await take(`lock:${order}`))) return 409;
  if (!(await redis.exists(`done:${order}`))) {
    const [entry, mark] = [`entry:${order}`, `done:${order}`];
    if (STYLE === 'right') await redis.multi().rpush(entry, 1).set(mark, 1).exec();
    else await redis.rpush(entry, 1).then(() => redis.set(mark, 1));
  }
  await redis.del(`lock:${order}`);
  return 200;
});
