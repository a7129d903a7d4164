/** The database server of one search: its own, or one at a URL, where it touches only the databases that it has made. */
import { randomBytes } from 'node:crypto';
import { within } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { Process } from '../../io/launch/process.ts';
import { realProcess } from '../../io/real-process.ts';
import type { DatabaseKind, WrittenDatabase } from '../effects-file/flow-schema.ts';
import type { Account, Engine, Link, Premises } from './engine.ts';
import { MYSQL } from './mysql.ts';
import { POSTGRES } from './postgres.ts';
import { lastWords, premisesIn, START_MS } from './premises.ts';
import { serverAt } from './server-url.ts';
import { prefixOf, Tenancy } from './tenancy.ts';

export const ENGINES: Readonly<Record<DatabaseKind, Engine>> = { postgres: POSTGRES, mysql: MYSQL };

const STOP_MS = 2_000;

/** Runs the setup on this database. */
type Seed = (template: string) => Promise<void>;

/** What a setup has left that has created further databases. All keep their names, since they may refer to each other. */
interface Saved {
  /** The first database comes first. */
  readonly names: readonly string[];
  /** Makes them again, once they are dropped. */
  restore(): Promise<unknown>;
}

const failure = (what: string, error: unknown): CouldNotRun =>
  error instanceof CouldNotRun
    ? error
    : new CouldNotRun('adapter', `${what}: ${Object(error).message || Object(error).code}`);

export class DatabaseServer {
  readonly engine: Engine;
  readonly written: WrittenDatabase;
  /** Undefined on a server of the harness, which has nothing to guard. */
  readonly tenancy: Tenancy | undefined;
  private readonly parent: string;
  private readonly prefix = prefixOf(randomBytes(6).toString('hex'));
  private readonly made = new Set<string>();
  private readonly processes: Process[] = [];
  private readonly clock: object | undefined;
  private readonly isOpen: boolean;
  private copies = 0;
  private opened: Promise<{ readonly account: Account; readonly admin: Link }> | undefined;
  /** By `lacksRights` at the time when each was begun. */
  private readonly templates = new Map<boolean, Promise<string>>();
  private saved: Saved | undefined;
  private premises: Premises | undefined;
  /** The databases that a server of the harness had before the setup. */
  private builtIn: readonly string[] = [];
  private turn: Promise<unknown> = Promise.resolve();

  /** Set once a server that takes any login has started. */
  userForEveryLogin: string | undefined;

  /**
   * `parent`: the folder of the search, whose janitor also ends the server. `isOpen`: only contained programs can reach it, so it
   * may take whatever login they have in their code.
   */
  constructor(written: WrittenDatabase, parent: string, clock?: object, isOpen = false) {
    this.clock = clock;
    this.isOpen = isOpen;
    this.written = written;
    this.parent = parent;
    this.engine = ENGINES[written.kind];
    this.tenancy = written.server === undefined ? undefined : new Tenancy(this.engine, written.kind, this.prefix);
  }

  /** Once this turns true, what was begun before has to be done again. */
  get lacksRights(): boolean {
    return this.tenancy?.lacksRights === true;
  }

  /** What the program and the queries of the file log in with. */
  async login(): Promise<Account> {
    const account = await this.account();
    return this.tenancy?.loginFor(account) ?? account;
  }

  async account(): Promise<Account> {
    this.opened ??= this.open().catch((error: unknown) =>
      Promise.reject(failure('the database cannot be reached', error)),
    );
    return (await this.opened).account;
  }

  /**
   * Makes the databases of one deployment, and returns their names, that of the first one first. The first call has the template
   * filled by `seed`. A further database keeps its name, so a server that has one serves one deployment at a time.
   */
  async copy(seed: Seed): Promise<readonly string[]> {
    const isFirstCall = this.templates.size === 0;
    const template = await this.template(seed);
    if (this.saved !== undefined) {
      const { names, restore } = this.saved;
      for (const name of names) this.made.add(name);
      await restore().catch((error: unknown) => Promise.reject(failure('no database could be made', error)));
      return names;
    }
    /** A database that appears later is the program's doing. */
    const further = isFirstCall ? await this.furtherDatabases() : [];
    if (further.length === 0) return [await this.copyOf(template)];
    this.saved = await this.save(template, further);
    return this.saved.names;
  }

  /** The same for a user of the server that has only one database, and runs several deployments at once. */
  async copyOfFirst(seed: Seed): Promise<string> {
    return this.copyOf(await this.template(seed));
  }

  /** Returns its name. */
  emptyDatabase(): Promise<string> {
    return this.make((admin, name) => admin.rows(this.engine.creation(name, this.tenancy?.login?.user)));
  }

  /** Starts a server that nobody closes. It does not keep this process alive, and stops when that exits. */
  async endWithProcess(): Promise<void> {
    await this.account();
    (await this.opened)?.admin.unref();
    for (const each of this.processes.filter(({ exit }) => exit === undefined)) {
      each.detach();
      realProcess.once('exit', () => each.exit ?? each.signal(this.engine.stopSignal));
    }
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
    const changes = await this.inTurn((admin) => tenancy.takeChanges(admin)).catch(() => undefined);
    return changes === undefined ? [] : [changes];
  }

  /** What cannot be dropped costs no verdict. */
  async drop(name: string): Promise<void> {
    if (this.made.delete(name)) await this.inTurn((admin) => this.engine.drop(admin, name)).catch(() => {});
  }

  async close(): Promise<void> {
    if (this.opened && this.tenancy) await this.inTurn(async (admin) => this.tenancy?.end(admin)).catch(() => {});
    for (const each of this.processes.filter(({ exit }) => exit === undefined)) {
      each.signal(this.engine.stopSignal);
      await within(each.exited, STOP_MS);
      await each.killTree();
    }
    await this.opened?.then(({ admin }) => admin.close()).catch(() => {});
  }

  private inTurn<T>(work: (admin: Link) => Promise<T>): Promise<T> {
    const done = this.turn.then(async () => work((await (this.opened ?? this.open())).admin));
    this.turn = done.catch(() => {});
    return done;
  }

  private async databases(): Promise<readonly string[]> {
    return (await this.inTurn((admin) => admin.rows(this.engine.databases))).map(({ name }) => String(name));
  }

  private async template(seed: Seed): Promise<string> {
    await this.account();
    const { tenancy, templates, lacksRights } = this;
    const seeded = async () => {
      if (tenancy === undefined) this.builtIn = await this.databases();
      const name = await this.emptyDatabase();
      await seed(name).catch((error: unknown) => Promise.reject(failure('the setup of the database was ended', error)));
      /** As warnings of the runs, these also reach the report that is merged from shards. */
      for (const change of await this.takeChanges()) tenancy?.warnings.add(change);
      return name;
    };
    const making = templates.get(lacksRights) ?? seeded();
    templates.set(lacksRights, making);
    return making;
  }

  private async save(first: string, further: readonly string[]): Promise<Saved> {
    const { engine, premises } = this;
    const account = await this.account();
    const withTables: string[] = [];
    for (const name of [first, ...further]) {
      const link = await engine.connect(account, name);
      if ((await engine.tables(link).finally(() => link.close())).length > 0) withTables.push(name);
      this.made.add(name);
    }
    /** A script such as `create database shop; \c shop; create table …` means no second database, so `shop` becomes the first. */
    const names = [...new Set([...(withTables.length === 1 ? withTables : []), first, ...further])];
    if (engine.saveTogether !== undefined && premises !== undefined)
      return { names, restore: await engine.saveTogether(names, account, premises) };
    const templates = new Map<string, string>();
    for (const name of names) templates.set(name, await this.copyOf(name));
    return { names, restore: () => Promise.all([...templates].map(([name, template]) => this.copyOf(template, name))) };
  }

  private copyOf(template: string, name?: string): Promise<string> {
    return this.make(async (admin, copy) => this.engine.copy(admin, template, copy, await this.login()), name);
  }

  private async make(
    create: (admin: Link, name: string) => Promise<unknown>,
    name = `${this.prefix}_${++this.copies}`,
  ): Promise<string> {
    this.made.add(name);
    await this.inTurn((admin) => create(admin, name)).catch((error: unknown) =>
      Promise.reject(failure('no database could be made', error)),
    );
    return name;
  }

  private async open(): Promise<{ readonly account: Account; readonly admin: Link }> {
    const { engine, written, tenancy } = this;
    if (written.server !== undefined) {
      const variable = written.server.slice('env:'.length);
      const { accounts, database, unused } = serverAt(process.env[variable] ?? '', variable, engine);
      if (unused.length > 0)
        tenancy?.warnings.add(`these parameters of ${variable} had no effect: ${unused.join(', ')}`);
      for (const account of accounts) {
        const connecting = engine.connect(account, database);
        const admin = await (account === accounts.at(-1) ? connecting : connecting.catch(() => undefined));
        if (admin === undefined) continue;
        await tenancy?.begin(admin, account).catch((error) => admin.close().then(() => Promise.reject(error)));
        return { account, admin };
      }
    }
    this.premises = premisesIn(this.parent, engine.folders(), this.processes, this.clock);
    const { server, account } = await engine.start(this.premises, this.isOpen);
    if (this.isOpen) this.userForEveryLogin = account.user;
    let admin: Link | undefined;
    await server.ready(async () => {
      admin = await engine.connect(account, undefined).catch(() => undefined);
      return admin !== undefined;
    }, START_MS);
    if (admin === undefined) throw new CouldNotRun('harness', `the database did not start: ${lastWords(server)}`);
    return { account, admin };
  }
}
