/**
 * Implements the decision log on NATS JetStream, for `finality test log`. A write is the `create` of a key-value bucket, which fails if the key exists; a read
 * then returns the decision that has won. `id` makes the bucket's name unique, and `mistake` selects a wrong set-up that the suite must catch.
 */
import { readFileSync } from 'node:fs';
import type * as Kv from '@nats-io/kv';
import { addressText } from '../../../conformance/io/address.ts';
import { optionalLibrary } from '../../../conformance/io/libraries/optional.ts';
import type { Held, Register, Setting } from '../../../conformance/kit/contract/decision-log.ts';
import { checkedSetting, closingOnError, messageOf, type Store, unreadableSetting } from './store.ts';
import { tlsOptions } from './tls.ts';

/** The parts are encoded, since a key of NATS may have only letters, digits and a few signs. */
const keyOf = ({ compositeId, compositeDigest }: Register): string =>
  [compositeId, compositeDigest].map((text) => Buffer.from(text).toString('base64url')).join('.');

/** The two clients of NATS are released apart. Each may bring its own version of their common core, with a type of connection of its own. */
type ConnectionOfKv = ConstructorParameters<typeof Kv.Kvm>[0];

const EXPIRY_MS = 2_000;
const MONITOR_MS = 2_000;

export const NATS: Store = {
  title: 'NATS JetStream',
  schemes: ['nats', 'tls'],
  port: 4222,
  transports: ['verify-full', 'disable'],
  mistakes: { ttl: 'keeps decisions in a bucket with a ttl, which deletes them' },
  async open({ via, server, tls, user, password, params }, id, mistake) {
    const nats = await optionalLibrary('@nats-io/transport-node', () => import('@nats-io/transport-node'));
    const { Kvm } = await optionalLibrary('@nats-io/kv', () => import('@nats-io/kv'));
    const creds = params.get('creds');
    const handshakeFirst = params.get('handshake_first') === 'true';
    const connection = await nats.connect({
      servers: addressText(via),
      ...(user === '' ? {} : password === '' ? { token: user } : { user, pass: password }),
      ...(creds === undefined ? {} : { authenticator: nats.credsAuthenticator(readFileSync(creds)) }),
      tls: tls === null ? null : (Object.assign(tlsOptions(tls, server), { handshakeFirst }) as object),
      maxReconnectAttempts: -1,
      reconnectTimeWait: 100,
      reconnectJitterTLS: 100,
      ignoreClusterUpdates: true,
      timeout: 5_000,
    });
    const { version = '', cluster, server_id: serverId = '' } = connection.info ?? {};
    const bucket = `finality-${id}`;
    const replicas = Number(params.get('replicas') ?? (cluster === undefined ? 1 : 3));
    const kv = await closingOnError(
      () => connection.close(),
      () =>
        new Kvm(connection as unknown as ConnectionOfKv)
          .create(bucket, {
            history: 1,
            replicas,
            /** A direct get may be answered by a follower that is behind. */
            allow_direct: false,
            ...(mistake === 'ttl' ? { ttl: EXPIRY_MS } : {}),
          })
          .catch((error: unknown) => {
            if (replicas === 1) throw error;
            throw new Error(`a bucket with ${replicas} replicas: ${messageOf(error)}; ?replicas=N asks for others`);
          }),
    );
    /** Open requests are rejected at a disconnect, since the client would wait out its timeout for a response that was lost with the connection. */
    const waiting = new Set<(error: Error) => void>();
    void (async () => {
      for await (const { type } of connection.status())
        if (type === 'disconnect') for (const reject of waiting) reject(new Error('the connection was lost'));
    })();
    const answered = <T>(request: Promise<T>) =>
      new Promise<T>((resolve, reject) => {
        waiting.add(reject);
        request.then(resolve, reject).finally(() => waiting.delete(reject));
      });
    const held = async (register: Register): Promise<Held> => {
      const entry = await answered(kv.get(keyOf(register)));
      return entry === null || entry.operation !== 'PUT' ? { value: 'EMPTY' } : entry.json<Held>();
    };
    return {
      version,
      ...(mistake === 'ttl' ? { keepsMs: EXPIRY_MS } : {}),
      namespace: `the bucket ${bucket}`,
      async write(register, value, { name }) {
        try {
          await answered(kv.create(keyOf(register), JSON.stringify({ value, writer: name })));
          return { outcome: 'won' };
        } catch (error) {
          if (!/wrong last sequence/.test(String(error))) throw error;
        }
        const { value: found } = await held(register);
        return { outcome: 'refused', ...(found === 'EMPTY' ? {} : { value: found }) };
      },
      read: held,
      async remove() {
        await kv.destroy().catch((error: unknown) => {
          if (!/stream not found/.test(messageOf(error))) throw error;
        });
      },
      settings: async () => [
        { name: 'replicas', value: String(replicas) },
        await syncSetting(version, connection.info?.server_id ?? serverId, params.get('monitor')),
      ],
      close: () => connection.close(),
    };
  },
};

interface Jsz {
  readonly server_id?: string;
  readonly config?: { readonly sync_always?: boolean; readonly sync_interval?: number };
}

/** Reads `sync_interval` from the monitoring port, since the server does not show it to clients. */
export async function syncSetting(version: string, serverId: string, monitor: string | undefined): Promise<Setting> {
  const name = 'sync_interval';
  const risk = 'a power failure forgets the decisions since the last sync';
  if (/^(1\.|2\.\d\.)/.test(version))
    return checkedSetting(name, '2 minutes, and fixed', true, risk, 'NATS 2.10 and later have sync_interval: always');
  const remedy = "name this server's monitoring port with ?monitor=http://HOST:8222";
  if (monitor === undefined) return unreadableSetting(name, 'clients are not shown it', remedy);
  try {
    const response = await fetch(new URL('/jsz', monitor), { signal: AbortSignal.timeout(MONITOR_MS) });
    const { server_id: id, config } = (await response.json()) as Jsz;
    if (id !== serverId || config === undefined)
      return unreadableSetting(name, 'the monitor is of another server', remedy);
    const isAlways = config.sync_always === true;
    const value = isAlways ? 'always' : `${(config.sync_interval ?? 120e9) / 1e9} s`;
    return checkedSetting(name, value, !isAlways, risk, 'set sync_interval: always in the block jetstream');
  } catch (error) {
    return unreadableSetting(name, `the monitor does not answer: ${messageOf(error)}`, remedy);
  }
}
