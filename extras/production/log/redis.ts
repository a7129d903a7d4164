/**
 * Implements the decision log on Redis or Valkey, for `finality test log`. A write is one `SET … NX GET`, which sets only a new key, and returns what an
 * existing one holds. `id` makes the prefix of the keys unique, and `mistake` selects a wrong write that the suite must catch.
 */
import type { Redis } from 'ioredis';
import { optionalLibrary } from '../../../conformance/io/libraries/optional.ts';
import type { Held, Register, Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { checkedSetting, closingOnError, messageOf, type Store, unreadableSetting } from './store.ts';
import { tlsOptions } from './tls.ts';

const heldIn = (text: string): Held => JSON.parse(text) as Held;
/** This many hash tags are enough to find a slot of one node among a hundred. */
const MAX_TAGS = 1_000;

export const REDIS: Store = {
  title: 'Redis',
  schemes: ['redis', 'rediss', 'valkey', 'valkeys'],
  port: 6379,
  transports: ['disable'],
  mistakes: { 'get-then-set': 'reads the key, and sets it in a second command if it was empty' },
  async open({ via, server, tls, user, password, database }, id, mistake) {
    const { Redis } = await optionalLibrary('ioredis', () => import('ioredis'));
    const redis = new Redis({
      ...via,
      username: user,
      password,
      db: Number(database) || 0,
      ...(tls === null ? {} : { tls: tlsOptions(tls, server) }),
      lazyConnect: true,
      connectTimeout: 5_000,
      /** The ready check needs INFO, which an ordinary user may lack. */
      enableReadyCheck: false,
    });
    let first: Error | undefined;
    /** The client reconnects by itself, and resends what was asked meanwhile. The first error is kept to explain a failed start. */
    redis.on('error', (error: Error) => {
      first ??= error;
    });
    const { prefix, hello } = await closingOnError(
      () => redis.disconnect(),
      async () => {
        const failed = new Promise<never>((_, reject) => redis.once('error', reject));
        const greeted = redis.connect().then(async () => ({
          prefix: await prefixOn(redis, id),
          hello: (await redis.call('HELLO').catch(() => [])) as readonly unknown[],
        }));
        return Promise.race([failed, greeted]).catch((error: unknown) => Promise.reject(first ?? error));
      },
    );
    const helloField = (name: string) => (hello.includes(name) ? String(hello[hello.indexOf(name) + 1]) : 'unknown');
    const keyOf = ({ compositeId, compositeDigest }: Register) => `${prefix}${compositeDigest}:${compositeId}`;
    const written = new Set<string>();
    return {
      ...(helloField('server') === 'valkey' ? { title: 'Valkey' } : {}),
      version: helloField('version'),
      namespace: `the keys ${prefix}*`,
      async write(register, value, { name }) {
        written.add(keyOf(register));
        const entry = JSON.stringify({ value, writer: name });
        if (mistake === 'get-then-set') {
          const before = await redis.get(keyOf(register));
          if (before !== null) return { outcome: 'refused', ...heldIn(before) } as never;
          await redis.set(keyOf(register), entry);
          return { outcome: 'won' };
        }
        const before = await redis.set(keyOf(register), entry, 'NX', 'GET');
        if (before === null) return { outcome: 'won' };
        const { value: found } = heldIn(before);
        return { outcome: 'refused', ...(found === 'EMPTY' ? {} : { value: found }) };
      },
      async read(register) {
        const text = await redis.get(keyOf(register));
        return text === null ? { value: 'EMPTY' } : heldIn(text);
      },
      async remove() {
        if (written.size > 0) await redis.del(...written);
      },
      settings: () =>
        Promise.all([...CONFIG.map((each) => configOf(redis, each)), evictionOf(redis), replicasOf(redis)]),
      close: () => Promise.resolve(redis.disconnect()),
    };
  },
};

/** Finds a prefix for the keys. In a cluster the tag in braces puts all keys into one slot, and that must be a slot of this node. */
async function prefixOn(redis: Redis, id: string): Promise<string> {
  for (let tag = 0; ; tag++) {
    const prefix = `finality:{${id}-${tag}}:`;
    try {
      await redis.get(prefix);
      return prefix;
    } catch (error) {
      if (tag === MAX_TAGS || !/^(MOVED|CLUSTERDOWN Hash slot)/.test(messageOf(error))) throw error;
    }
  }
}

type Config = readonly [name: string, right: RegExp, remedy: string, risk: string];

const CONFIG: readonly Config[] = [
  ['appendonly', /^yes$/, 'yes', 'a crash forgets decisions, and a second writer wins'],
  ['appendfsync', /^always$/, 'always', 'a power failure forgets the decisions of the last second'],
  ['no-appendfsync-on-rewrite', /^no$/, 'no', 'a power failure during a background save forgets decisions'],
];
const EVICTION: Config = [
  'maxmemory-policy',
  /^(?!allkeys)/,
  'noeviction',
  'decisions are evicted when memory is full',
];

async function configOf(redis: Redis, [name, right, remedy, risk]: Config): Promise<Setting> {
  const allow = 'test with a user that may run CONFIG GET (+config|get)';
  try {
    const [, value] = (await redis.config('GET', name)) as readonly string[];
    if (value === undefined) return unreadableSetting(name, 'CONFIG GET does not show it', allow);
    return checkedSetting(name, value, !right.test(value), risk, `set ${name} ${remedy}`);
  } catch (error) {
    return unreadableSetting(name, messageOf(error), allow);
  }
}

/** Without a `maxmemory`, Redis evicts nothing, whatever its policy. */
async function evictionOf(redis: Redis): Promise<Setting> {
  const policy = await configOf(redis, EVICTION);
  if (policy.risk === undefined) return policy;
  const [, limit] = (await redis.config('GET', 'maxmemory').catch(() => [])) as readonly string[];
  return limit === '0' ? { name: policy.name, value: `${policy.value}, without a maxmemory` } : policy;
}

async function replicasOf(redis: Redis): Promise<Setting> {
  const info = await redis.info('replication').catch(messageOf);
  const [, count] = /^connected_slaves:(\d+)/m.exec(info) ?? [];
  if (count === undefined) return unreadableSetting('replicas', info, 'test with a user that may run INFO (+info)');
  return checkedSetting(
    'replicas',
    count,
    count !== '0',
    'Redis replicates after it has answered, so a failover forgets decisions, also with WAIT',
    'use one node, or a store with consensus such as etcd',
  );
}
