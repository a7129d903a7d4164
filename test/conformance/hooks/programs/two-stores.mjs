/** The wallet on PostgreSQL, which also needs a key in Redis for each reservation. TTL is the lifetime of that key, in seconds. */
import Redis from 'ioredis';
import * as wallet from './postgres-wallet.mjs';

export function createHooks() {
  const hooks = wallet.createHooks();
  const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
  return {
    ...hooks,
    reserve: (fields) => redis.set(fields.key, '', 'EX', process.env.TTL).then(() => hooks.reserve(fields)),
    post: async (fields) => ((await redis.exists(fields.key)) ? hooks.post(fields) : 'refused'),
  };
}
