// A webhook handler that credits a wallet, and guards against a repeated event with Redis. STYLE chooses how.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { Redis } from 'ioredis';

const { STYLE, REDIS_URL, PROTOCOL, RELEASE, DATABASE_URL, PORT } = process.env;
const redis = new Redis(REDIS_URL, { protocol: Number(PROTOCOL ?? 3) }).on('error', () => {});
const sql = DATABASE_URL && (await import('./wallet-postgres.mjs'));

async function inSql(statement, values) {
  const { db, release } = await sql.connect();
  return db(statement, values).finally(() => release(false));
}

const credit = ({ order }) => redis.rpush(`credits:${order}`, 900);
const isSeen = ({ id }) => redis.exists(`seen:${id}`);
/** The mark and the credit are one step, and a repeat of it changes nothing. */
const creditOnce = ({ id, order }) =>
  redis.multi().set(`seen:${id}`, 1).del(`credits:${order}`).rpush(`credits:${order}`, 900).exec();
const SCRIPT = "if redis.call('set', KEYS[1], 1, 'NX') then redis.call('rpush', KEYS[2], 900) end";

async function locked({ id }, expiry, work) {
  if ((await redis.set(`lock:${id}`, 1, ...expiry, 'NX')) === null) return 409;
  await work().finally(() => (RELEASE ? redis.call(RELEASE, `lock:${id}`, 1) : redis.del(`lock:${id}`)));
}

const STYLES = {
  // Wrong: two requests can both pass the check.
  'get-then-set': async (event) => (await isSeen(event)) || redis.set(`seen:${event.id}`, 1).then(() => credit(event)),
  // Wrong: a crash between the claim and the credit loses the credit.
  'claim-then-credit': async (event) => (await redis.set(`seen:${event.id}`, 1, 'NX')) && credit(event),
  // Wrong: the client sends a command again if its answer is lost.
  'push-then-mark': (event) =>
    locked(
      event,
      ['PX', 30_000],
      async () => (await isSeen(event)) || credit(event).then(() => redis.set(`seen:${event.id}`, 1)),
    ),
  // Wrong: a crash leaves the lock for ever.
  'lock-without-expiry': (event) => locked(event, [], async () => (await isSeen(event)) || creditOnce(event)),
  // Wrong: once the lock of a killed process has expired, the credit in SQL is made again.
  'mark-beside-sql': (event) =>
    locked(event, ['PX', 30_000], async () => {
      if (await isSeen(event)) return;
      await inSql(sql.SQL.credit, [event.order, 900]);
      await redis.set(`seen:${event.id}`, 1);
    }),
  'lock-beside-sql': (event) =>
    locked(event, ['PX', 30_000], async () => {
      const isCredited = (await inSql('select 1 from credits where wallet = $1', [event.order])) > 0;
      if (!isCredited) await inSql(sql.SQL.credit, [event.order, 900]);
    }),
  lock: (event) => locked(event, ['PX', 30_000], async () => (await isSeen(event)) || creditOnce(event)),
  script: ({ id, order }) => redis.eval(SCRIPT, 2, `seen:${id}`, `credits:${order}`),
  // Right: the handler only queues the event, and a consumer on a blocked connection hears of it by pub/sub too.
  queue: (event) => redis.pipeline().rpush('jobs', JSON.stringify(event)).publish('news', event.id).exec(),
};

if (STYLE === 'queue') {
  const [jobs, news] = [redis.duplicate(), redis.duplicate()].map((each) => each.on('error', () => {}));
  const work = async () => {
    for (const job of await redis.lrange('jobs', 0, -1)) {
      await STYLES.script(JSON.parse(job));
      await redis.lrem('jobs', 1, job);
    }
  };
  await news
    .on('message', () =>
      news
        .unsubscribe('other')
        .then(() => jobs.blmove('jobs', 'jobs', 'LEFT', 'RIGHT', 1))
        .then(work),
    )
    .subscribe('news');
  await work();
}

createServer(async (request, response) => {
  try {
    if (request.method === 'GET')
      return response.end(JSON.stringify(await redis.lrange(`credits:${request.url.slice(1)}`, 0, -1)));
    response.writeHead((await STYLES[STYLE](await json(request))) === 409 ? 409 : 200).end('{}');
  } catch {
    response.writeHead(500).end('{}');
  }
}).listen(Number(PORT), '127.0.0.1');
