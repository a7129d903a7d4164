/**
 * One SQL server: either the harness starts it, or it is the user's, at a URL, and then `tenancy` is set. It is started or
 * reached at its first use. The user's setup fills a template once, and each run of the program gets a copy of that template.
 */
import { randomBytes } from 'node:crypto';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { Process } from '../../io/launch/process.ts';
import { stopAtExit } from '../../io/launch/stop-at-exit.ts';
import { isObject } from '../../io/values.ts';
import type { DatabaseKind, WrittenDatabase } from '../effects-file/flow-schema.ts';
import type { DatabaseAccount, Engine, HarnessConnection, ServerWorkspace } from './engine.ts';
import { MYSQL } from './mysql.ts';
import { POSTGRES } from './postgres.ts';
import { parseServerUrl } from './server-url.ts';
import { createServerWorkspace, lastErrorLines, SERVER_START_TIMEOUT_MS } from './server-workspace.ts';
import { prefixOf, Tenancy } from './tenancy.ts';

export const ENGINES: Readonly<Record<DatabaseKind, Engine>> = { postgres: POSTGRES, mysql: MYSQL };

const STOP_MS = 2_000;

/** Runs the setup on this database. */
type Seed = (template: string) => Promise<void>;

/** The databases of a setup that has created further ones beside the template. All keep their names, since they may refer to each other. */
interface Saved {
  /** The first is the one that the program gets by default. */
  readonly names: readonly string[];
  /** Makes them again, once they are dropped. */
  restore(): Promise<unknown>;
}

interface Connection {
  readonly account: DatabaseAccount;
  readonly admin: HarnessConnection;
}

/** Returns a handler of rejections, which says what has failed. An error of a connection may have a code and no message. */
const failAs =
  (what: string) =>
  (error: unknown): never => {
    if (error instanceof CouldNotRun) throw error;
    throw new CouldNotRun('adapter', `${what}: ${isObject(error) ? error.message || error.code : error}`);
  };

export class DatabaseServer {
  readonly engine: Engine;
  /** The database as the user's file describes it. */
  readonly written: WrittenDatabase;
  /** Undefined on a server of the harness, which has nothing to guard. */
  readonly tenancy: Tenancy | undefined;
  private readonly parent: string;
  private readonly prefix = prefixOf(randomBytes(6).toString('hex'));
  /** The databases that `drop` may drop. */
  private readonly made = new Set<string>();
  private readonly processes: Process[] = [];
  private readonly clock: object | undefined;
  private readonly acceptsAnyLogin: boolean;
  /** Replaces the start of an empty server, for a copy or a replica. */
  private startFromOther: ((workspace: ServerWorkspace) => ReturnType<Engine['start']>) | undefined;
  private readonly replicas: DatabaseServer[] = [];
  private endsWithProcess = false;
  private copies = 0;
  private opened: Promise<Connection> | undefined;
  /** Resolves with the name of the template, once the setup has filled it. */
  private filled: Promise<string> | undefined;
  private saved: Saved | undefined;
  private workspace: ServerWorkspace | undefined;
  /** The databases that a server of the harness had before the setup. */
  private builtIn: readonly string[] = [];
  /** Ends with the latest work on the admin connection. */
  private adminQueue: Promise<unknown> = Promise.resolve();

  /** Set this before the first use. MariaDB then keeps the log that a replica needs. */
  mayGetReplica = false;
  /** Set once a server that takes any login has started. */
  userForEveryLogin: string | undefined;

  /**
   * `parent`: the folder in which a server of the harness gets its workspace. `clock`: the environment variables that put it on the
   * virtual clock. `acceptsAnyLogin`: only programs in a network of their own can reach it, so it may take whatever login they have
   * in their code.
   */
  constructor(written: WrittenDatabase, parent: string, clock?: object, acceptsAnyLogin = false) {
    this.clock = clock;
    this.acceptsAnyLogin = acceptsAnyLogin;
    this.written = written;
    this.parent = parent;
    this.engine = ENGINES[written.kind];
    this.tenancy = written.server === undefined ? undefined : new Tenancy(this.engine, written, this.prefix);
  }

  /** What the program and the queries of the user's file log in with. */
  async login(): Promise<DatabaseAccount> {
    const account = await this.account();
    this.tenancy?.requireRights();
    return this.tenancy?.login ?? account;
  }

  /** What the harness administers the server with. */
  async account(): Promise<DatabaseAccount> {
    return (await this.connection()).account;
  }

  /**
   * Makes the databases for one run of the program, and returns their names. The first call has `seed` fill the template.
   * Usually the result is one new copy of the template. If the setup has created further databases, every call returns the same
   * names, so the caller must drop them before the next call, and cannot have two runs at once.
   */
  async copy(seed: Seed): Promise<readonly string[]> {
    const runsSetup = this.filled === undefined;
    const template = await this.template(seed);
    if (this.saved !== undefined) return this.restore(this.saved);
    /** A database that appears later than the setup is the program's doing. */
    const further = runsSetup ? await this.furtherDatabases() : [];
    if (further.length === 0) return [await this.copyOf(template)];
    /** The first run uses the databases as the setup has left them. */
    this.saved = await this.save(template, further);
    return this.saved.names;
  }

  /** Makes one copy of the template, and ignores further databases. So several runs may have their copies at once. */
  async copyOfFirst(seed: Seed): Promise<string> {
    return this.copyOf(await this.template(seed));
  }

  /** Returns its name. */
  emptyDatabase(): Promise<string> {
    return this.make((admin, name) => admin.rows(this.engine.creation(name, this.tenancy?.login?.user)));
  }

  /** Call this before the first use. The server then starts with all that the other has, if its engine can do that. */
  startAsCopyOf(original: DatabaseServer): void {
    const { startCopy } = this.engine;
    this.startFromOther = startCopy && (async (workspace) => startCopy(workspace, await original.account()));
  }

  /** Starts a read replica of this server of the harness, on the same clock. It stops when this server does. */
  async startReplica(): Promise<DatabaseServer> {
    const replica = new DatabaseServer(this.written, this.parent, this.clock);
    replica.startFromOther = async (workspace) => this.engine.startReplica(workspace, await this.account());
    this.replicas.push(replica);
    await (this.endsWithProcess ? replica.endWithProcess() : replica.account());
    return replica;
  }

  /** Starts a server that nobody closes. It does not keep this process alive, and stops when that exits. */
  async endWithProcess(): Promise<void> {
    this.endsWithProcess = true;
    await this.account();
    (await this.opened)?.admin.unref();
    for (const each of this.processes) stopAtExit(each, this.engine.stopSignal);
  }

  /** The databases that the setup has created so far. On the user's server it may create none. */
  async furtherDatabases(): Promise<readonly string[]> {
    if (this.tenancy !== undefined) return [];
    const isNew = (name: string) => !this.builtIn.includes(name) && !this.made.has(name);
    return (await this.databases()).filter((name) => isNew(name) && /^[\w-]+$/.test(name)).toSorted();
  }

  /** What has changed on the user's server since this was last asked. */
  async takeChanges(): Promise<readonly string[]> {
    const { opened, tenancy } = this;
    if (opened === undefined || tenancy === undefined) return [];
    const changes = await this.withAdmin((admin) => tenancy.takeChanges(admin)).catch(() => undefined);
    return changes === undefined ? [] : [changes];
  }

  /** A failure is ignored, since a database that is left over does not change a result. */
  async drop(name: string): Promise<void> {
    if (this.made.delete(name)) await this.withAdmin((admin) => this.engine.drop(admin, name)).catch(() => {});
  }

  async close(): Promise<void> {
    /** A replica that is still starting would otherwise start its next process afterwards. */
    for (const replica of this.replicas.splice(0))
      await replica
        .account()
        .finally(() => replica.close())
        .catch(() => {});
    if (this.opened && this.tenancy) await this.withAdmin(async (admin) => this.tenancy?.end(admin)).catch(() => {});
    for (const each of this.processes.filter(({ exit }) => exit === undefined)) {
      each.signal(this.engine.stopSignal);
      await within(each.exited, STOP_MS);
      await each.killTree();
    }
    await this.opened?.then(({ admin }) => admin.close()).catch(() => {});
  }

  /** Runs `work` on the admin connection, after all earlier work. */
  withAdmin<T>(work: (admin: HarnessConnection) => Promise<T>): Promise<T> {
    const done = this.adminQueue.then(async () => work((await this.connection()).admin));
    this.adminQueue = done.catch(() => {});
    return done;
  }

  private connection(): Promise<Connection> {
    this.opened ??= this.open().catch(failAs('the database cannot be reached'));
    return this.opened;
  }

  private async databases(): Promise<readonly string[]> {
    return (await this.withAdmin((admin) => admin.rows(this.engine.databases))).map(({ name }) => String(name));
  }

  private async template(seed: Seed): Promise<string> {
    await this.login();
    const { tenancy } = this;
    const seeded = async () => {
      if (tenancy === undefined) this.builtIn = await this.databases();
      const name = await this.emptyDatabase();
      await seed(name).catch(failAs('the setup of the database was ended'));
      /** A script such as `psql` goes on after a denial. */
      tenancy?.requireRights();
      /** As warnings of the runs, these also reach the report that is merged from shards. */
      for (const change of await this.takeChanges()) tenancy?.warnings.add(change);
      return name;
    };
    this.filled ??= seeded();
    return this.filled;
  }

  private async save(first: string, further: readonly string[]): Promise<Saved> {
    const { engine, workspace } = this;
    const account = await this.account();
    const withTables: string[] = [];
    for (const name of [first, ...further]) {
      const link = await engine.connect(account, name);
      if ((await engine.tables(link).finally(() => link.close())).length > 0) withTables.push(name);
      this.made.add(name);
    }
    /** A script such as `create database shop; \c shop; create table …` means no second database, so `shop` becomes the first. */
    const names = [...new Set([...(withTables.length === 1 ? withTables : []), first, ...further])];
    if (engine.saveTogether !== undefined && workspace !== undefined)
      return { names, restore: await engine.saveTogether(names, account, workspace) };
    const templates = new Map<string, string>();
    for (const name of names) templates.set(name, await this.copyOf(name));
    return { names, restore: () => Promise.all([...templates].map(([name, template]) => this.copyOf(template, name))) };
  }

  private async restore({ names, restore }: Saved): Promise<readonly string[]> {
    for (const name of names) this.made.add(name);
    await restore().catch(failAs('no database could be made'));
    return names;
  }

  private copyOf(template: string, name?: string): Promise<string> {
    return this.make(async (admin, copy) => this.engine.copy(admin, template, copy, await this.login()), name);
  }

  private async make(
    create: (admin: HarnessConnection, name: string) => Promise<unknown>,
    name = `${this.prefix}_${++this.copies}`,
  ): Promise<string> {
    this.made.add(name);
    await this.withAdmin((admin) => create(admin, name)).catch(failAs('no database could be made'));
    return name;
  }

  private open(): Promise<Connection> {
    const { server } = this.written;
    return server === undefined ? this.startOwnServer() : this.connectAsGuest(server.slice('env:'.length));
  }

  /** The URL in the environment variable may allow several accounts, such as one with TLS and one without. They are tried in order. */
  private async connectAsGuest(variable: string): Promise<Connection> {
    const { engine, tenancy } = this;
    const { accounts, database, unused } = parseServerUrl(process.env[variable] ?? '', variable, engine);
    if (unused.length > 0) tenancy?.warnings.add(`these parameters of ${variable} had no effect: ${unused.join(', ')}`);
    let lastError: unknown;
    for (const account of accounts) {
      const admin = await engine.connect(account, database).catch((error: unknown) => {
        lastError = error;
      });
      if (admin === undefined) continue;
      await tenancy?.begin(admin, account).catch((error) => admin.close().then(() => Promise.reject(error)));
      return { account, admin };
    }
    throw lastError;
  }

  private async startOwnServer(): Promise<Connection> {
    const { engine, acceptsAnyLogin, mayGetReplica } = this;
    this.workspace = createServerWorkspace(this.parent, engine.folders(), this.processes, this.clock);
    const { server, account } = await (this.startFromOther?.(this.workspace) ??
      engine.start(this.workspace, { acceptsAnyLogin, mayGetReplica }));
    if (acceptsAnyLogin) this.userForEveryLogin = account.user;
    let admin: HarnessConnection | undefined;
    await server.ready(async () => {
      admin = await engine.connect(account, undefined).catch(() => undefined);
      return admin !== undefined;
    }, SERVER_START_TIMEOUT_MS);
    if (admin === undefined) throw new CouldNotRun('harness', `the database did not start: ${lastErrorLines(server)}`);
    return { account, admin };
  }
}
