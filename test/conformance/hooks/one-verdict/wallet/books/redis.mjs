/** The books in Redis. A change is a script. The driver sends a command again after a reconnect, and gives up after three failed ones. */
import { Redis } from 'ioredis';

const CHANGE = `
  local order, account, change = KEYS[1], KEYS[2], cjson.decode(ARGV[1])
  local state = redis.call('GET', order) or 'new'
  if change.from and change.from ~= state then return state end
  if change.needs and tonumber(redis.call('HGET', account, 'free')) < change.needs then return state end
  redis.call('SET', order, change.to)
  if change.ttl then redis.call('EXPIRE', order, change.ttl) end
  for _, part in ipairs({ 'free', 'held', 'paid' }) do redis.call('HINCRBY', account, part, change[part]) end
  if change.newFree then redis.call('HSET', account, 'free', change.newFree) end
  return change.to`;

export function connect({ databaseUrl }) {
  const redis = new Redis(databaseUrl, { maxRetriesPerRequest: 3 }).on('error', () => {});
  redis.defineCommand('change', { numberOfKeys: 2, lua: CHANGE });
  return {
    open: (account, funds) => redis.hset(`account:${account}`, { free: funds, held: 0, paid: 0 }),
    async balance(account) {
      const [free, held, paid] = (await redis.hmget(`account:${account}`, 'free', 'held', 'paid')).map(Number);
      return { free, held, paid };
    },
    stateOf: async (key) => (await redis.get(`order:${key}`)) ?? 'new',
    change: ({ key, account, ...change }) => redis.change(`order:${key}`, `account:${account}`, JSON.stringify(change)),
    close: () => redis.disconnect(),
  };
}
