/**
 * The three places that an SQL database of hooks can come from:
 *
 * - `copyForEachCase`, for a store with `isFreshForEachCase`. The harness starts a server, runs the migrations once on a template, and gives
 *   each case a copy.
 * - `onVendorsServer`, for a URL such as `postgres://localhost/shop`. All cases share that database.
 * - `onStartedServer`, for `database: { kind, setup }`. The harness starts one server for this process, with one database for each `setup`.
 *
 * The last two keep their relays for as long as this process lives, so that a connection pool which outlives a case stays usable.
 */

import type { DatabaseKind, WrittenDatabase } from '../../../harness/effects-file/flow-schema.ts';
import type { StartedDatabase } from '../../../harness/hooks-options.ts';
import type { DatabaseAccount, Engine } from '../../../harness/stores/engine.ts';
import { DatabaseServer, ENGINES } from '../../../harness/stores/server.ts';
import { parseServerUrl, type ServerUrl } from '../../../harness/stores/server-url.ts';
import { SERVER_START_TIMEOUT_MS } from '../../../harness/stores/server-workspace.ts';
import { remoteHostOf } from '../../../io/address.ts';
import { waitUntil, within } from '../../../io/clock.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { summarizeThrown } from '../../../io/thrown.ts';
import { TimerWatch } from '../../../io/timer-watch.ts';
import { ServerSite } from '../server-site.ts';
import { StartedStores } from '../started-stores.ts';
import { cachedOrCreate, type StoreRequest, type StoreSource } from '../store.ts';
import { type RelayedDatabase, SqlStore } from './database.ts';
import { SqlReadReplica, type UseOfServer } from './read-replica.ts';
import { DatabaseRelay, type Destination } from './relay.ts';
import { StatementWatch } from './statement-watch.ts';
import { queryForDriver, withPostgresDefaults } from './vendor-url.ts';

function serverIn(site: ServerSite, written: WrittenDatabase): DatabaseServer {
  const server = new DatabaseServer(written, site.folder, site.clockVariables);
  server.mayGetReplica = true;
  return server;
}

type ClosableDatabase = Omit<RelayedDatabase, 'connect'> & { close(): Promise<void> };

/** Opens three relays to a database: a watched one for the hooks, a watched one for their service, and a direct one for the ledger. */
async function openRelays(
  destination: Destination,
  written: WrittenDatabase,
  urlAt: (relay: DatabaseRelay) => string,
): Promise<ClosableDatabase> {
  const [statements, statementsOfService] = [new StatementWatch(written), new StatementWatch(written)];
  const watched = await DatabaseRelay.open(destination, statements);
  const ofService = await DatabaseRelay.open(destination, statementsOfService);
  const direct = await DatabaseRelay.open(destination);
  return {
    engine: destination.engine,
    statements,
    url: urlAt(watched),
    directUrl: urlAt(direct),
    ofService: { url: urlAt(ofService), statements: statementsOfService },
    async close() {
      for (const relay of [watched, ofService, direct]) relay.close();
    },
  };
}

/** Opens the relays to this database of a started server, with a read replica for the hooks and for their service. */
async function behindRelays(
  server: DatabaseServer,
  name: string,
  use: UseOfServer,
): Promise<ClosableDatabase & RelayedDatabase> {
  const { engine, written } = server;
  const account = await server.account();
  const relays = await openRelays({ engine, account, chooseDatabase: () => name }, written, (relay) =>
    relay.urlOf(name),
  );
  const readReplica = new SqlReadReplica(server, use);
  return {
    ...relays,
    readReplica,
    readUrl: await readReplica.openUrl(name, relays.statements),
    directReadUrl: await readReplica.openUrl(name),
    ofService: { ...relays.ofService, readUrl: await readReplica.openUrl(name, relays.ofService.statements) },
    connect: () => engine.connect(account, name),
    close: () => relays.close().then(() => readReplica.close()),
  };
}

/**
 * `written` has the kind of the database, and the statements to ignore. The cases share one server. But a case that skips time gets a server of its own,
 * since it moves the server's clock while the others run.
 */
export function copyForEachCase(written: WrittenDatabase): StoreSource {
  const running = new Set<DatabaseServer>();
  let common: { readonly site: ServerSite; readonly server: DatabaseServer } | undefined;
  const commonServer = (): DatabaseServer => {
    const site = common?.site ?? new ServerSite({ hasClock: false });
    common ??= { site, server: serverIn(site, written) };
    return common.server;
  };
  return {
    isShared: false,
    async open({ user, setUp, siteWithClock }) {
      const ownSite = siteWithClock?.();
      const server = ownSite === undefined ? commonServer() : serverIn(ownSite, written);
      running.add(server);
      const name = await server.copyOfFirst(async (template) => {
        const { directUrl, close } = await behindRelays(server, template, 'at once');
        await setUp(directUrl).finally(close);
      });
      const copy = await behindRelays(server, name, 'at once');
      const close = async (): Promise<void> => {
        await copy.close();
        const isServerOfThisCase = ownSite !== undefined && running.delete(server);
        await (isServerOfThisCase ? server.close() : server.drop(name));
      };
      return new SqlStore({ ...copy, followers: ownSite?.followers, close }, user).startRecording();
    },
    async end() {
      for (const server of running) await server.close();
      common?.site.end();
    },
  };
}

/** The relays to the vendors' databases, by URL. */
const onVendorsServers = new Map<string, Promise<RelayedDatabase>>();

export function kindOfUrl(url: string): DatabaseKind | undefined {
  if (/^postgres(ql)?(\+\w+)?:\/\//.test(url)) return 'postgres';
  return /^(mysql2?|mariadb)(\+\w+)?:\/\//.test(url) ? 'mysql' : undefined;
}

/** A `DatabaseAccount` is one way to connect: an address and a login, with TLS or without. A URL may allow several, and this returns the first that works. */
async function workingAccount(engine: Engine, { accounts, database }: ServerUrl): Promise<DatabaseAccount> {
  let why = '';
  for (const account of accounts) {
    try {
      await (await engine.connect(account, database)).close();
      return account;
    } catch (error) {
      why = summarizeThrown(error).message;
    }
  }
  throw new CouldNotRun('adapter', `the database cannot be reached: ${why}`);
}

/**
 * The harness only passes statements on to this server, takes one lock there, and asks about its own connections. `title` names the URL in
 * an error.
 */
export function onVendorsServer(url: string, title: string, written: WrittenDatabase): StoreSource {
  const engine = ENGINES[written.kind];
  const wholeUrl = written.kind === 'postgres' ? withPostgresDefaults(url, process.env) : url;
  const server = parseServerUrl(wholeUrl, title, engine);
  const [address] = server.accounts.map((account) => account.address);
  const hostAndPort = address !== undefined && 'port' in address ? [remoteHostOf(address), address.port] : address;
  /** Two stores of a case that name the same database must take its lock only once. */
  const lock = JSON.stringify([hostAndPort, server.database]);
  const open = async (): Promise<RelayedDatabase> => {
    const account = await workingAccount(engine, server);
    const scheme = url.slice(0, url.indexOf(':'));
    const urlAt = (relay: DatabaseRelay): string =>
      `${relay.urlOf(server.database ?? '', scheme)}${queryForDriver(wholeUrl, server.unused)}`;
    const { close: _, ...relays } = await openRelays(
      { engine, account, chooseDatabase: (asked) => asked },
      written,
      urlAt,
    );
    /** The user's functions get the URL as the user has written it. */
    const urls = { directUrl: url, commandUrl: relays.directUrl };
    return { ...relays, ...urls, connect: () => engine.connect(account, server.database) };
  };
  return {
    isShared: true,
    /** The lock in the server is for other machines. */
    lockName: lock,
    address,
    remoteHost: server.accounts.map(({ address }) => remoteHostOf(address))[0],
    async open({ user, locks }) {
      const database = await cachedOrCreate(onVendorsServers, JSON.stringify([wholeUrl, written.ignore]), open);
      return new SqlStore(database, user).acquireLock(lock, locks);
    },
  };
}

type NamedDatabase = Omit<RelayedDatabase, 'close'> & { readonly name: string; closeRelays(): Promise<void> };

type MigratedDatabase = NamedDatabase & { readonly isWholeInCopy: boolean };

interface ServerOfTests {
  readonly site: ServerSite;
  readonly server: DatabaseServer;
  readonly databases: StartedStores<MigratedDatabase>;
}

/** The servers that were started for the option `database`, by their kind and lane. They end with this process. */
const serversOfTests = new Map<string, Promise<ServerOfTests>>();

async function startServerOfTests(kind: DatabaseKind, original?: ServerOfTests): Promise<ServerOfTests> {
  const site = new ServerSite({ hasClock: true });
  const server = serverIn(site, { kind });
  if (original !== undefined) server.startAsCopyOf(original.server);
  await server.endWithProcess().catch(async (error: unknown) => {
    await server.close();
    site.end();
    throw error;
  });
  return { site, server, databases: new StartedStores() };
}

async function relayedOn({ site, server }: ServerOfTests, name: string): Promise<NamedDatabase> {
  const { close: closeRelays, ...database } = await behindRelays(server, name, 'in turns');
  /**
   * All databases of the server have one clock, so all their cases need one lock. The harness's connection takes it outside those
   * databases.
   */
  const connect = async () => server.engine.connect(await server.account(), undefined);
  return { ...database, name, closeRelays, followers: site.followers, connect };
}

/** The server may take so long to notice that `setup` has closed its connections. */
const CLOSING_MS = 300;

/**
 * Says whether a copy would have all that `setup` has left. `lostInCopy` is a query for what a copy would lack, and `timers` has seen the timers that `setup`
 * has started. For example, an open connection or a running timer may be that of a job which ends old holds. No such job would run on a copy, so a wrong job
 * would pass there.
 */
async function isWholeInCopy({ server }: ServerOfTests, { name }: NamedDatabase, timers: TimerWatch): Promise<boolean> {
  const { uncopyableStateQuery: lostInCopy } = server.engine;
  if (lostInCopy === undefined) return false;
  const link = await server.engine.connect(await server.account(), name);
  const losesNothing = async (): Promise<boolean> =>
    (await link.rows(lostInCopy)).length === 0 && !timers.hasRunningTimer;
  return waitUntil(losesNothing, CLOSING_MS).finally(() => link.close());
}

/** Creates an empty database on the server, and runs the user's `setup` on it. */
async function migrated(ofTests: ServerOfTests, setUp: StoreRequest['setUp']): Promise<MigratedDatabase> {
  const name = await within(ofTests.server.emptyDatabase(), SERVER_START_TIMEOUT_MS);
  if (name === undefined) throw new CouldNotRun('harness', 'the server has not made the database in time');
  const database = await relayedOn(ofTests, name);
  const timers = new TimerWatch();
  try {
    await timers.inside(() => setUp(database.directUrl));
    return { ...database, isWholeInCopy: await isWholeInCopy(ofTests, database, timers) };
  } finally {
    timers.close();
  }
}

/** The database of a further lane, on a copy of the first lane's server. */
interface Copy {
  readonly database: RelayedDatabase;
  close(): Promise<void>;
}

async function copyOf(original: ServerOfTests, { name }: NamedDatabase): Promise<Copy> {
  const copy = await startServerOfTests(original.server.written.kind, original);
  const database = await relayedOn(copy, name);
  async function close(): Promise<void> {
    await database.closeRelays();
    await copy.server.close();
    copy.site.end();
  }
  return { database, close };
}

/**
 * A `setup` that is a function runs only in the first lane, since it may keep a pool. Each further lane gets a copy of that lane's server.
 * The copy ends with its suite, since the test may change the original through that pool before the next suite.
 */
export function onStartedServer(
  kind: DatabaseKind,
  setup: StartedDatabase['setup'],
  name: string,
  lane = 0,
): StoreSource {
  const isCopied = lane > 0 && typeof setup === 'function';
  let copy: Promise<Copy> | undefined;
  async function database(setUp: StoreRequest['setUp']): Promise<RelayedDatabase> {
    const server = await cachedOrCreate(serversOfTests, `${kind} ${isCopied ? 0 : lane}`, () =>
      startServerOfTests(kind),
    );
    const original = await server.databases.of(setup, name, () => migrated(server, setUp));
    if (!isCopied) return original;
    /** The experiment of `../../cases/lanes.ts` fails with this error, and the cases then stay in the first lane. */
    if (!original.isWholeInCopy) throw new CouldNotRun('harness', 'a copy would lack a part of what `setup` has left');
    copy ??= copyOf(server, original);
    return (await copy).database;
  }
  return {
    isShared: true,
    isOfThisProcess: true,
    canBeCopied: ENGINES[kind].startCopy !== undefined,
    open: async ({ user, locks, setUp }) =>
      new SqlStore(await database(setUp), user).acquireLock(`the started ${kind}`, locks),
    async end() {
      await (await copy?.catch(() => undefined))?.close();
    },
  };
}
