/** NATS JetStream: `create` of a key-value bucket, which fails if the key is there. */
import type { Held, Register, Setting } from '../decision-log.ts';
import { library, type Store } from './store.ts';

/** A key has letters, digits and a few signs. */
const keyOf = ({ compositeId, compositeDigest }: Register): string =>
  [compositeId, compositeDigest].map((text) => Buffer.from(text).toString('base64url')).join('.');

const EXPIRY_MS = 2_000;
/** The first that can write to disk before it answers. */
const SYNCS_SINCE = [2, 10];

export const NATS: Store = {
  title: 'NATS JetStream',
  port: 4222,
  mistakes: { ttl: 'keeps decisions in a bucket with a ttl, which deletes them' },
  async open(url, id, mistake) {
    const { connect } = await library('@nats-io/transport-node', () => import('@nats-io/transport-node'));
    const { Kvm } = await library('@nats-io/kv', () => import('@nats-io/kv'));
    const connection = await connect({
      servers: url.host,
      ...(url.username === ''
        ? {}
        : { user: decodeURIComponent(url.username), pass: decodeURIComponent(url.password) }),
      maxReconnectAttempts: -1,
      reconnectTimeWait: 100,
      ignoreClusterUpdates: true,
      timeout: 5_000,
    });
    const bucket = `finality-${id}`;
    const kv = await new Kvm(connection).create(bucket, {
      history: 1,
      ...(mistake === 'ttl' ? { ttl: EXPIRY_MS } : {}),
    });
    const held = async (register: Register): Promise<Held> => {
      const entry = await kv.get(keyOf(register));
      return entry === null || entry.operation !== 'PUT' ? { value: 'EMPTY' } : entry.json<Held>();
    };
    const version = connection.info?.version ?? '';
    return {
      version,
      ...(mistake === 'ttl' ? { keepsMs: EXPIRY_MS } : {}),
      namespace: `the bucket ${bucket}`,
      async write(register, value, { name }) {
        try {
          await kv.create(keyOf(register), JSON.stringify({ value, writer: name }));
          return { outcome: 'won' };
        } catch (error) {
          if (!/wrong last sequence/.test(String(error))) throw error;
        }
        const { value: found } = await held(register);
        return { outcome: 'refused', ...(found === 'EMPTY' ? {} : { value: found }) };
      },
      read: held,
      remove: async () => void (await kv.destroy()),
      settings: () => Promise.resolve([syncSetting(version)]),
      close: () => connection.close(),
    };
  },
};

function syncSetting(version: string): Setting {
  const [major = 0, minor = 0] = version.split('.').map(Number);
  const [sinceMajor = 0, sinceMinor = 0] = SYNCS_SINCE;
  const canSync = major > sinceMajor || (major === sinceMajor && minor >= sinceMinor);
  return {
    name: 'sync_interval',
    value: canSync ? 'not shown to clients' : '2 minutes, and fixed',
    risk: 'a power failure forgets the decisions of two minutes, unless every write is synced',
    remedy: canSync
      ? 'set sync_interval: always in the block jetstream'
      : 'NATS 2.10 and later have sync_interval: always',
  };
}
