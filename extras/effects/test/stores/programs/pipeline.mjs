/**
 * Writes an entry, which may be repeated, and then its mark, without waiting in between. STYLE sends the two as a `pipeline`, as a
 * `transaction`, or in `pieces`. With `mark-first` it is wrong, since a retry then skips an entry that was refused.
 */
import { Redis } from 'ioredis';
import { ignore, STYLE, serve } from './serve.mjs';

const redis = new Redis(process.env.STORE_URL).on('error', ignore);

async function write(keys) {
  if (STYLE === 'pieces') return Promise.all(keys.map((key) => redis.set(key, 1)));
  const commands = keys.map((key) => ['set', key, 1]);
  const results = await (STYLE === 'transaction' ? redis.multi(commands) : redis.pipeline(commands)).exec();
  for (const [error] of results) if (error) throw error;
}

serve(async (order) => {
  const [entry, mark] = [`entry:${order}`, `done:${order}`];
  if (!(await redis.exists(mark))) await write(STYLE === 'mark-first' ? [mark, entry] : [entry, mark]);
  return 200;
});
