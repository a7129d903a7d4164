/**
 * Where the database of hooks comes from: a copy for each case, the vendor's own server, or a server that is started for a test. The
 * last two keep their relay for as long as this process lives, so that a pool which outlives a case or a schedule stays usable.
 */
import { networkInterfaces } from 'node:os';
import type { Followers } from '../../../effects/clock/followers.ts';
import type { Account, Engine, Link } from '../../../effects/database/engine.ts';
import { lastWords, START_MS } from '../../../effects/database/premises.ts';
import { ENGINES } from '../../../effects/database/server.ts';
import { type ServerUrl, serverAt } from '../../../effects/database/server-url.ts';
import type { DatabaseKind, WrittenDatabase } from '../../../effects/file/flow-schema.ts';
import type { StartedDatabase } from '../../../harness/hooks-options.ts';
import { within } from '../../../io/clock.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { Process } from '../../../io/launch/process.ts';
import { thrownOf, thrownText } from '../../../io/thrown.ts';
import { DatabaseRelay } from './relay.ts';
import { StartedServer } from './started-server.ts';
import { StatementWatch } from './statement-watch.ts';
import { queryForDriver, withPostgresDefaults } from './vendor-url.ts';

/** A database behind its relay. */
export interface RelayedDatabase {
  readonly engine: Engine;
  readonly statements: StatementWatch;
  /** For the hooks. */
  readonly url: string;
  /** For the test's own functions. Nothing is watched or injected there. */
  readonly directUrl: string;
  /** Only if the harness has given the server its clock. */
  readonly followers?: Followers | undefined;
  connect(): Promise<Link>;
  /** Only of a copy. */
  close?(): Promise<void>;
}

export interface DatabaseSource {
  /** All cases have the same tables, so they take turns. */
  readonly isShared: boolean;
  /** The host of a server that is not on this machine. */
  readonly remoteHost?: string | undefined;
  /** `setUp` runs the `setup` of the file on this URL. */
  open(setUp: (url: string) => Promise<void>, skipsTime: boolean): Promise<RelayedDatabase>;
  end?(): Promise<void>;
}

/** The migrations of a real application take minutes. */
export const MIGRATION_MS = 300_000;
/** No test file has so many migrations, but a `setup` that is written inside a property is a new one in each run. */
const MOST_SETUPS = 50;

function remembered<Key, Value>(known: Map<Key, Promise<Value>>, key: Key, make: () => Promise<Value>): Promise<Value> {
  const value = known.get(key) ?? make();
  known.set(key, value);
  value.catch(() => known.delete(key));
  return value;
}

async function relayed({ server, followers }: StartedServer, name: string): Promise<Required<RelayedDatabase>> {
  const { engine, written } = server;
  const account = await server.account();
  const destination = { engine, account, enter: () => name };
  const statements = new StatementWatch(written);
  const [watched, direct] = [await DatabaseRelay.open(destination, statements), await DatabaseRelay.open(destination)];
  return {
    engine,
    statements,
    followers,
    url: watched.urlOf(name),
    directUrl: direct.urlOf(name),
    connect: () => engine.connect(account, name),
    async close() {
      watched.close();
      direct.close();
    },
  };
}

/** The database of a file. A case that skips time gets a server of its own, since the others run beside it. */
export function copyForEachCase(written: WrittenDatabase): DatabaseSource {
  const running = new Set<StartedServer>();
  let common: StartedServer | undefined;
  return {
    isShared: false,
    async open(setUp, skipsTime) {
      const started = skipsTime || common === undefined ? new StartedServer(written, skipsTime) : common;
      if (!skipsTime) common = started;
      running.add(started);
      const name = await started.server.copyOfFirst(async (template) => {
        const { directUrl, close } = await relayed(started, template);
        await setUp(directUrl).finally(close);
      });
      const copy = await relayed(started, name);
      const close = async (): Promise<void> => {
        await copy.close();
        await (skipsTime && running.delete(started) ? started.end() : started.server.drop(name));
      };
      return { ...copy, close };
    },
    async end() {
      for (const started of running) await started.end();
    },
  };
}

const onVendorsServers = new Map<string, Promise<RelayedDatabase>>();

export function kindOfUrl(url: string): DatabaseKind | undefined {
  if (/^postgres(ql)?(\+\w+)?:\/\//.test(url)) return 'postgres';
  return /^(mysql2?|mariadb)(\+\w+)?:\/\//.test(url) ? 'mysql' : undefined;
}

function remoteHostOf({ address }: Account): string | undefined {
  if ('path' in address || /^(|localhost|127(\.\d+){3}|::1)$/i.test(address.host)) return undefined;
  const ownAddresses = Object.values(networkInterfaces()).flatMap((each) => each ?? []);
  return ownAddresses.some((own) => own.address === address.host) ? undefined : address.host;
}

async function workingAccount(engine: Engine, { accounts, database }: ServerUrl): Promise<Account> {
  let why = '';
  for (const account of accounts) {
    try {
      await (await engine.connect(account, database)).close();
      return account;
    } catch (error) {
      why = thrownOf(error).message;
    }
  }
  throw new CouldNotRun('adapter', `the database cannot be reached: ${why}`);
}

/** `title` names the URL in an error. The harness only passes statements on there, and asks about its own connections. */
export function onVendorsServer(url: string, title: string, written: WrittenDatabase): DatabaseSource {
  const engine = ENGINES[written.kind];
  const wholeUrl = written.kind === 'postgres' ? withPostgresDefaults(url, process.env) : url;
  const server = serverAt(wholeUrl, title, engine);
  const open = async (): Promise<RelayedDatabase> => {
    const account = await workingAccount(engine, server);
    const statements = new StatementWatch(written);
    const relay = await DatabaseRelay.open({ engine, account, enter: (asked) => asked }, statements);
    const scheme = url.slice(0, url.indexOf(':'));
    return {
      engine,
      statements,
      url: `${relay.urlOf(server.database ?? '', scheme)}${queryForDriver(wholeUrl, server.unused)}`,
      directUrl: url,
      connect: () => engine.connect(account, server.database),
    };
  };
  return {
    isShared: true,
    remoteHost: server.accounts.map(remoteHostOf)[0],
    open: () => remembered(onVendorsServers, JSON.stringify([wholeUrl, written.ignore]), open),
  };
}

interface ServerOfTests {
  readonly started: StartedServer;
  readonly bySetup: Map<StartedDatabase['setup'], Promise<RelayedDatabase>>;
}

const serversOfTests = new Map<DatabaseKind, Promise<ServerOfTests>>();

async function startServerOfTests(kind: DatabaseKind): Promise<ServerOfTests> {
  const started = new StartedServer({ kind }, true);
  await started.server.endWithProcess().catch((error: unknown) => started.end().then(() => Promise.reject(error)));
  return { started, bySetup: new Map() };
}

async function migrate(setup: StartedDatabase['setup'], databaseUrl: string): Promise<void> {
  if (typeof setup !== 'string') return void (await setup?.({ databaseUrl }));
  const command = new Process({ command: setup, kind: 'program', env: { ...process.env, DATABASE_URL: databaseUrl } });
  const exit = await within(command.exited, MIGRATION_MS);
  await command.kill();
  if (exit?.code !== 0) throw new Error(`the command ${exit?.text ?? 'hangs'}: ${lastWords(command)}`);
}

async function migrated(
  { started, bySetup }: ServerOfTests,
  setup: StartedDatabase['setup'],
): Promise<RelayedDatabase> {
  if (bySetup.size >= MOST_SETUPS)
    throw new CouldNotRun('adapter', 'each `database.setup` gets a new database: define it once, outside the property');
  const { server } = started;
  const name = await within(server.emptyDatabase(), START_MS);
  if (name === undefined) throw new CouldNotRun('harness', 'the server has not made the database in time');
  const { close: _, ...database } = await relayed(started, name);
  await migrate(setup, database.directUrl).catch((error: unknown) => {
    throw new CouldNotRun('adapter', `\`database.setup\` failed: ${thrownText(thrownOf(error))}`);
  });
  /** All databases of the server have one clock, so their cases take turns by one lock, which is in none of them. */
  return { ...database, connect: async () => server.engine.connect(await server.account(), undefined) };
}

export const onStartedServer = ({ kind, setup }: StartedDatabase): DatabaseSource => ({
  isShared: true,
  async open() {
    const server = await remembered(serversOfTests, kind, () => startServerOfTests(kind));
    return remembered(server.bySetup, setup, () => migrated(server, setup));
  },
});
