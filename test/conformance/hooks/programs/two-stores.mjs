/** The wallet on PostgreSQL, which also needs a key in Redis for each reservation. TTL replaces `seconds` as the lifetime of that key. */
import Redis from 'ioredis';
import * as wallet from './postgres-wallet.mjs';

export function createHooks() {
  const hooks = wallet.createHooks();
  const redis = new Redis(process.env.REDIS_URL).on('error', () => {});
  return {
    ...hooks,
    reserve: (fields) =>
      redis.set(fields.key, '', 'EX', process.env.TTL || fields.seconds).then(() => hooks.reserve(fields)),
    post: async (fields) => ((await redis.exists(fields.key)) ? hooks.post(fields) : 'refused'),
  };
}
