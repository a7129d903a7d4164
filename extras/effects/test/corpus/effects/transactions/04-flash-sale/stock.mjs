import Redis from 'ioredis';
import { postgres } from '../shared/postgres.mjs';
import { Refusal, repaired, retried, serve, warn } from '../shared/service.mjs';
import { fenced } from '../shared/tcc.mjs';

const redis = new Redis(process.env.REDIS_URL, { commandTimeout: 3000 }).on('error', warn);
const STEP = `
local state, n = redis.call('GET', KEYS[2]), tonumber(ARGV[2])
local function move(from, to)
  redis.call('HINCRBY', KEYS[1], from, -n)
  redis.call('HINCRBY', KEYS[1], to, n)
end
if ARGV[1] == 'held' then
  if state then return state end
  if tonumber(redis.call('HGET', KEYS[1], 'free') or 0) < n then return 'short' end
  move('free', 'held')
elseif state == 'held' then
  move('held', ARGV[1] == 'used' and 'used' or 'free')
elseif state or ARGV[1] == 'used' then
  return state
end
redis.call('SET', KEYS[2], ARGV[1])
return ARGV[1]`;

async function step(order, state) {
  const reached = await redis.eval(STEP, 2, `stock:${order.sku}`, `hold:${order.id}`, state, order.quantity);
  if (reached !== state) throw new Refusal(String(reached));
}

const routes = fenced(postgres(process.env.DATABASE_URL), {
  async try(tx, order) {
    await step(order, 'held');
    await tx.query('INSERT INTO picks VALUES ($1, $2, $3)', [order.id, order.sku, order.quantity]);
  },
  confirm: (_, order) => step(order, 'used'),
  async cancel(tx, order) {
    await step(order, 'released');
    await tx.query('DELETE FROM picks WHERE order_id = $1', [order.id]);
  },
});

await retried(() => redis.hsetnx('stock:lamp', 'free', 10));
serve({
  ...routes,
  async 'POST /cancel'(order) {
    const answer = await routes['POST /cancel'](order);
    if (repaired) await step(order, 'released');
    return answer;
  },
  async 'GET /stock'({ sku }) {
    const { free = 0, held = 0, used = 0 } = await redis.hgetall(`stock:${sku}`);
    return [200, { free: Number(free), held: Number(held), used: Number(used) }];
  },
});
