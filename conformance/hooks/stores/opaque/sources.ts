/**
 * The three places that a store other than an SQL database can come from:
 *
 * - `onVendorsStore`, for a URL such as `mongodb://localhost:27017/shop`. All cases share that server.
 * - `redisForEachCase`, for a Redis with `isFreshForEachCase`. Each case starts its own.
 * - `onStartedRedis`, for `database: { kind: 'redis' }`. The harness starts one for this process.
 *
 * The first and the last keep their relays for as long as this process lives, so that a client which outlives a case stays usable.
 */

import type { StartedDatabase } from '../../../harness/hooks-options.ts';
import { startRedis } from '../../../harness/stores/redis-server.ts';
import { isListening, remoteHostOf, type TcpAddress } from '../../../io/address.ts';
import { freePort } from '../../../io/free-port.ts';
import type { Process } from '../../../io/launch/process.ts';
import { stopAtExit } from '../../../io/launch/stop-at-exit.ts';
import { ServerSite } from '../server-site.ts';
import { StartedStores } from '../started-stores.ts';
import { cachedOrCreate, type StoreRequest, type StoreSource } from '../store.ts';
import { OpaqueStore, type RelayedStore, unreachable } from './opaque-store.ts';
import { WriteRelay } from './write-relay.ts';

const CONNECT_MS = 10_000;

type Relays = Required<Pick<RelayedStore, 'relay' | 'relayOfService'>>;

/** Opens one relay for the hooks, and one for their service. */
const relaysTo = async (address: TcpAddress): Promise<Relays> => ({
  relay: await WriteRelay.to(address),
  relayOfService: await WriteRelay.to(address),
});

const relaysToVendors = new Map<string, Promise<Relays>>();

/** The harness only passes writes on. It flushes, configures and kills nothing there. Cases take turns at the server, by the lock with the name `lockName`. */
export function onVendorsStore(directUrl: string, address: TcpAddress): StoreSource {
  const remoteHost = remoteHostOf(address);
  return {
    isShared: true,
    remoteHost,
    address,
    lockName: `${remoteHost ?? 'localhost'}:${address.port}`,
    async open({ user }) {
      if (!(await isListening(address, CONNECT_MS))) throw unreachable(directUrl);
      const relays = await cachedOrCreate(relaysToVendors, directUrl, () => relaysTo(address));
      return new OpaqueStore({ ...relays, directUrl }, user);
    },
  };
}

/** Starts a Redis in the folder and on the clock of the site, and adds its process to `processes`. */
async function redisAt(site: ServerSite, processes: Process[], password = ''): Promise<RelayedStore> {
  const address = { host: '127.0.0.1', port: await freePort() };
  /** `../../time/saved-data.ts` needs these two. */
  const forRestores = ['--enable-debug-command', 'local', '--enable-protected-configs', 'local'];
  const settings = ['--bind', address.host, '--port', String(address.port), ...forRestores];
  await startRedis(site.folder, { password, settings, processes, clock: site.clockVariables });
  const login = password === '' ? '' : `default:${encodeURIComponent(password)}@`;
  const directUrl = `redis://${login}${address.host}:${address.port}`;
  return { ...(await relaysTo(address)), directUrl, followers: site.followers };
}

/** A case that skips time brings a site with its own clock. The other cases share a site with the real clock. */
export function redisForEachCase(password: string | undefined): StoreSource {
  let commonSite: ServerSite | undefined;
  return {
    isShared: false,
    async open({ user, siteWithClock }) {
      commonSite ??= new ServerSite({ hasClock: false });
      const processes: Process[] = [];
      const redis = await redisAt(siteWithClock?.() ?? commonSite, processes, password);
      const close = async (): Promise<void> => {
        redis.relay.close();
        redis.relayOfService?.close();
        for (const each of processes) await each.kill();
      };
      return new OpaqueStore({ ...redis, close }, user);
    },
    end: async () => commonSite?.end(),
  };
}

const startedRedis = new StartedStores<RelayedStore>();

/** Starts a Redis, and runs the user's `setup` on it. The server does not keep this process alive, and is killed when the process exits. */
async function startRedisOfTests(setUp: StoreRequest['setUp']): Promise<RelayedStore> {
  const site = new ServerSite({ hasClock: true });
  const processes: Process[] = [];
  try {
    const redis = await redisAt(site, processes);
    await setUp(redis.directUrl);
    for (const each of processes) stopAtExit(each, 'SIGKILL');
    return redis;
  } catch (error) {
    site.end();
    throw error;
  }
}

/** Suites with the same `setup` and name share one Redis in each lane. */
export const onStartedRedis = (setup: StartedDatabase['setup'], name: string, lane = 0): StoreSource => ({
  isShared: true,
  isOfThisProcess: true,
  lockName: `the Redis in lane ${lane} of process ${process.pid}`,
  open: async ({ user, setUp }) =>
    new OpaqueStore(await startedRedis.of(setup, `${name} ${lane}`, () => startRedisOfTests(setUp)), user),
});
