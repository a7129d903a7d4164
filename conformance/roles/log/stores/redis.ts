/** Redis: one command that writes only if the key is new, and returns what it holds. */
import type { Held, Register, Setting } from '../decision-log.ts';
import { library, type Store } from './store.ts';

const heldIn = (text: string): Held => JSON.parse(text) as Held;

export const REDIS: Store = {
  title: 'Redis',
  port: 6379,
  mistakes: { 'get-then-set': 'reads the key, and sets it in a second command if it was empty' },
  async open(url, id, mistake) {
    const { Redis } = await library('ioredis', () => import('ioredis'));
    const redis = new Redis(url.href, { lazyConnect: true, connectTimeout: 5_000 });
    let last: Error | undefined;
    /** It connects again by itself; what was asked meanwhile is asked again. */
    redis.on('error', (error: Error) => {
      last = error;
    });
    const info = await redis
      .connect()
      .then(() => redis.info())
      .catch((error: unknown) => {
        redis.disconnect();
        throw last ?? error;
      });
    const version = /^redis_version:(\S+)/m.exec(info)?.[1] ?? '';
    const prefix = `finality:{${id}}:`;
    const keyOf = ({ compositeId, compositeDigest }: Register) => `${prefix}${compositeDigest}:${compositeId}`;
    const written = new Set<string>();
    return {
      version,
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
      async settings() {
        const all = new Map<string, string>();
        for (const name of ['appendonly', 'appendfsync', 'maxmemory-policy']) {
          const [, value = ''] = (await redis.config('GET', name)) as string[];
          all.set(name, value);
        }
        return settingsOf(all, await redis.info('replication'));
      },
      close: () => Promise.resolve(redis.disconnect()),
    };
  },
};

function settingsOf(all: ReadonlyMap<string, string>, replication: string): readonly Setting[] {
  const setting = (name: string, isWrong: (value: string) => boolean, risk: string, remedy: string): Setting => {
    const value = all.get(name) ?? '';
    return isWrong(value) ? { name, value, risk, remedy } : { name, value };
  };
  const replicas = Number(/^connected_slaves:(\d+)/m.exec(replication)?.[1] ?? 0);
  return [
    setting(
      'appendonly',
      (value) => value !== 'yes',
      'a crash forgets decisions, and a second writer wins',
      'set appendonly yes',
    ),
    setting(
      'appendfsync',
      (value) => value !== 'always',
      'a power failure forgets the decisions of the last second',
      'set appendfsync always',
    ),
    setting(
      'maxmemory-policy',
      (value) => value.startsWith('allkeys'),
      'decisions are evicted when memory is full',
      'set maxmemory-policy noeviction',
    ),
    {
      name: 'replicas',
      value: String(replicas),
      ...(replicas === 0
        ? {}
        : {
            risk: 'Redis replicates after it has answered, so a failover forgets decisions, also with WAIT',
            remedy: 'use one node, or a store with consensus such as etcd',
          }),
    },
  ];
}
