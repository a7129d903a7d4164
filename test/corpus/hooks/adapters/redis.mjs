import { Redis } from 'ioredis';

const connect = (url, options) => new Redis(url, options).on('error', () => {});

function scripted(redis, variant) {
  const when = (name, lua, otherwise = '') => (variant === name ? lua : otherwise);
  const READ = "local state, account, amount = unpack(redis.call('HMGET', KEYS[1], 'state', 'account', 'amount'))";
  const RESERVE = `${READ}
    if state then return state == 'released' and 'refused' or 'done' end
    local free = redis.call('HGET', KEYS[2], 'free') or '0'
    if ${when('lua-string-compare', 'free < ARGV[1]', 'tonumber(free) < tonumber(ARGV[1])')} then return 'refused' end
    redis.call('HINCRBY', KEYS[2], 'free', '-' .. ARGV[1])
    redis.call('HINCRBY', KEYS[2], 'held', ARGV[1])
    redis.call('HSET', KEYS[1], 'state', 'held', 'account', KEYS[2], 'amount', ARGV[1])
    ${when('ttl-survives-post', "redis.call('EXPIRE', KEYS[1], ARGV[2])")}
    return 'done'`;
  const POST = `${READ}
    if state ~= 'held' then return state == 'posted' and 'done' or 'refused' end
    redis.call('HINCRBY', account, 'held', '-' .. amount)
    redis.call('HINCRBY', account, 'paid', amount)
    redis.call('HSET', KEYS[1], 'state', 'posted')
    return 'done'`;
  const RELEASE = `${READ}
    if state ~= 'posted' then redis.call('HSET', KEYS[1], 'state', 'released') end
    if state ~= 'held' then return nil end
    ${when('release-two-steps', 'do return { account, amount } end')}
    redis.call('HINCRBY', account, 'held', '-' .. amount)
    redis.call('HINCRBY', account, 'free', amount)`;
  return {
    reserve: ({ key, act, seconds }) =>
      redis.eval(RESERVE, 2, `hold:${key}`, `account:${act.account}`, act.amount, Math.ceil(seconds) + 60),
    post: ({ key }) => redis.eval(POST, 1, `hold:${key}`),
    async release({ key }) {
      const [account, amount] = (await redis.eval(RELEASE, 1, `hold:${key}`)) ?? [];
      if (account) await redis.multi().hincrby(account, 'held', -amount).hincrby(account, 'free', amount).exec();
      return 'done';
    },
  };
}

function watched(shared, variant, url) {
  const optimistic = (decide) => async (fields) => {
    // A new connection would have lost the WATCH, so the call's own does not reconnect.
    const redis = variant === 'shared-watch' ? shared : connect(url, { retryStrategy: null });
    const name = `hold:${fields.key}`;
    try {
      for (;;) {
        await redis.watch(name);
        const hold = await redis.hgetall(name);
        const multi = redis.multi();
        const answer = await decide({ ...fields, redis, name, hold, multi });
        const results = await multi.exec();
        for (const [error] of results ?? []) if (error) throw error;
        if (results || variant === 'exec-null-ignored') return answer;
      }
    } finally {
      if (redis !== shared) redis.disconnect();
    }
  };
  const move = (multi, { account, amount }, from, to) => multi.hincrby(account, from, -amount).hincrby(account, to, amount);
  return {
    reserve: optimistic(async ({ act, redis, name, hold, multi }) => {
      if (hold.state) return hold.state === 'released' ? 'refused' : 'done';
      const made = { state: 'held', account: `account:${act.account}`, amount: act.amount };
      await redis.watch(made.account);
      if (Number(await redis.hget(made.account, 'free')) < act.amount) return 'refused';
      move(multi, made, 'free', 'held').hset(name, made);
      return 'done';
    }),
    post: optimistic(({ name, hold, multi }) => {
      if (hold.state !== 'held') return hold.state === 'posted' ? 'done' : 'refused';
      move(multi, hold, 'held', 'paid').hset(name, 'state', 'posted');
      return 'done';
    }),
    release: optimistic(({ name, hold, multi }) => {
      if (hold.state === 'held') move(multi, hold, 'held', 'free');
      if (hold.state !== 'posted') multi.hset(name, 'state', 'released');
      return 'done';
    }),
  };
}

export const redisHooks = (variant) => ({ databaseUrl }) => {
  const redis = connect(databaseUrl);
  const design = ['right-watch', 'shared-watch', 'exec-null-ignored'].includes(variant) ? watched : scripted;
  const hooks = design(redis, variant, databaseUrl);
  return {
    ...hooks,
    reserve: (fields) => (Number.isSafeInteger(fields.act.amount) && fields.act.amount > 0 ? hooks.reserve(fields) : 'refused'),
    lookup: async ({ key }) => ((await redis.hget(`hold:${key}`, 'state')) === 'posted' ? 'done' : 'absent'),
    close: () => redis.disconnect(),
  };
};
