/**
 * Gives one deployment (an installation of the program) its SQL database, and relays the program's connections to it. The file's `setup` fills a
 * template once, and each deployment gets a copy of that, and of each *further database* that the setup has created. A connection that names a
 * further database gets it. Any other name leads to the *first* database.
 *
 * `currentRun.refuse` ends the run without a verdict, and `currentRun.isTrying` is true while faults may be injected. `server.tenancy` is set if the server is
 * the user's own. A `StatementGuard` then refuses statements that would reach beyond the test's databases. An *xid* is the id of a distributed transaction.
 *
 * The base class `Store` calls `begin` once, accepts the connections, and has `relayStatement`, which injects the faults. The harness calls `keep` to save
 * the rows when the program is first ready, and `restore` between two runs. A `HarnessConnection` is a connection of the harness that bypasses the relay.
 */

import type { Socket } from 'node:net';
import type { InstalledService } from '../../../conformance/harness/effects-file/spec.ts';
import { branchStepOf, xidIn } from '../../../conformance/harness/stores/branches.ts';
import type { HarnessConnection, Statement, StatementGuard } from '../../../conformance/harness/stores/engine.ts';
import { withTlsIfNeeded } from '../../../conformance/harness/stores/relay.ts';
import type { DatabaseServer } from '../../../conformance/harness/stores/server.ts';
import type { StatementTables } from '../../../conformance/harness/stores/statements.ts';
import { Transaction } from '../../../conformance/harness/stores/transactions.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { asText, type PlaceholderLookup, textWithPlaceholdersFilled } from '../../../conformance/io/values.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { RelayAddress } from '../sandbox/topology.ts';
import type { NamedStatement, StoreContext } from './context.ts';
import { DatabaseCopy } from './copy.ts';
import { StatementNames } from './naming.ts';
import { Store } from './store.ts';

export interface DatabaseOptions {
  /** Statements get only the faults that can make a difference. */
  readonly isPruned: boolean;
  /** True if the database may serve several runs, so that its rows must be saved and restored. */
  readonly isKeeping: boolean;
}

/** The setup gets this multiple of the usual time limit, since the migrations of a real application take minutes. */
const SETUP_TIMEOUT_FACTOR = 10;
const CHANGES_DATABASES = /\b(create|replace|drop)\s+(database|schema)\b/i;
/** A program connects to one of these to wait for the server, or to create its database. */
const OF_EVERY_SERVER = ['', 'postgres', 'template1', 'mysql', 'information_schema'];
/** Matches the error for a duplicate xid, in MySQL and in PostgreSQL. */
const DUPLICATE_XID = /^error (1440|42710)$/;
const SHARED_XID =
  'the program uses one xid in two databases, which the harness keeps on one server: give each branch a qualifier or a name of its own';

export class Database extends Store {
  private readonly server: DatabaseServer;
  private readonly options: DatabaseOptions;
  private readonly names: StatementNames;
  /** The first database comes first. It is empty while the setup runs. */
  private copies: readonly DatabaseCopy[] = [];
  private first = '';
  private further: readonly string[] = [];
  /** The name under which the services of a system ask for the first database. */
  private aliasOfFirst: string | undefined;
  private isSettingUp = false;
  /** The connection for the queries of the effects file, which have no more rights than the program. */
  private reader: Promise<{ readonly link: HarnessConnection; readonly user: string }> | undefined;
  private refusal: string | undefined;

  constructor(service: InstalledService, server: DatabaseServer, options: DatabaseOptions) {
    super(service, options.isPruned);
    this.server = server;
    this.options = options;
    this.names = new StatementNames(server.written.kind);
  }

  /** The tables of each statement that was a fault point, by the statement's name. */
  get tables(): ReadonlyMap<string, StatementTables> {
    return this.names.tables;
  }

  get warnings(): readonly Remark[] {
    return [...(this.server.tenancy?.warnings ?? [])].map((text) => remark('database-server', text));
  }

  async keep(): Promise<void> {
    if (this.options.isKeeping) await Promise.all(this.copies.map((copy) => copy.saveRows()));
  }

  async restore(): Promise<boolean> {
    if (await this.hasPrepared()) return false;
    return !(await Promise.all(this.copies.map((copy) => copy.restore()))).includes(false);
  }

  /** Runs a query of the effects file, and returns its rows as JSON. The query bypasses the relay. */
  async query(
    name: string,
    sql: string,
    values: PlaceholderLookup,
  ): Promise<{ readonly text: string; readonly json: unknown }> {
    const escaped: PlaceholderLookup = (each) =>
      asText(values(each)) && this.server.engine.escaped(asText(values(each)) ?? '');
    const [guard, statement] = [this.guard(), textWithPlaceholdersFilled(sql, escaped)];
    try {
      this.reader ??= this.openReader();
      const { link, user } = await this.reader;
      guard?.loggedIn(user);
      const refusal = guard?.refusalOf(statement);
      if (refusal !== undefined) throw new Error(refusal);
      const text = JSON.stringify(await link.rows(statement));
      return { text, json: JSON.parse(text) };
    } catch (error) {
      const { errno, code, message } = Object(error);
      guard?.failed(String(errno ?? code), message);
      throw new CouldNotRun('adapter', `the query of ${name} failed: ${message}`);
    }
  }

  async hasPrepared(): Promise<boolean> {
    return (await Promise.all(this.copies.map((copy) => copy.preparedXids()))).flat().length > 0;
  }

  async isBlocked(): Promise<boolean> {
    return (await Promise.all(this.copies.map((copy) => copy.isBlocked()))).includes(true);
  }

  override async close(): Promise<void> {
    await super.close();
    for (const copy of this.copies) await copy.rollBackPrepared();
    for (const copy of this.copies) await this.server.drop(copy.name);
    for (const copy of this.copies) await copy.close();
  }

  /** The queries go to the first database, unless the program keeps all its tables in a further one. */
  private async openReader(): Promise<{ readonly link: HarnessConnection; readonly user: string }> {
    const login = await this.server.login();
    const haveTables = await Promise.all(this.copies.map((copy) => this.copies.length === 1 || copy.hasTables()));
    const copy = this.copies[haveTables.indexOf(true)] ?? this.copies[0];
    if (copy === undefined) throw new Error('the database is not set up');
    return {
      user: login.user,
      link: await (this.server.tenancy ? copy.newConnection(login) : copy.sharedConnection()),
    };
  }

  /**
   * Returns the guard of a server of the user's. A setup script may go on after a refusal, as `psql` does, so that is only a warning. A refusal
   * while faults are tried, or a lack of rights, ends the run.
   */
  private guard(): StatementGuard | undefined {
    return this.server.tenancy?.guard(this.first, (why) => {
      this.refusal = why;
      if (this.currentRun?.isTrying || this.server.tenancy?.lackOfRights !== undefined)
        this.currentRun?.refuse(new CouldNotRun('adapter', why));
      else this.server.tenancy?.warnings.add(why);
    });
  }

  protected async begin(currentRun: StoreContext): Promise<void> {
    const { server } = this;
    const account = await server.account();
    const entrance = this.listen(currentRun, account.address, (near, far) => this.pass(near, far));
    const names = await server.copy(async (template) => {
      await this.makeFirst(template, entrance, currentRun);
      await this.setUp(currentRun);
    });
    const [first = '', ...further] = names;
    this.copies = names.map((name) => new DatabaseCopy(name, server.engine, account));
    this.further = further;
    await this.makeFirst(first, entrance, currentRun);
  }

  /** Makes this database the first, and gives the placeholders their values. */
  private async makeFirst(name: string, entrance: RelayAddress, currentRun: StoreContext): Promise<void> {
    const { user, password } = await this.server.login();
    /** A password such as `postgres` is the user's, and is hidden with the URL that has it. */
    if (!/^[a-z]*$/.test(password)) currentRun.deployment.credentials.add(password);
    const who = [user, password]
      .filter((part) => part !== '')
      .map(encodeURIComponent)
      .join(':');
    const url = `${this.server.engine.scheme}://${who}@${entrance.host}:${entrance.port}/${name}`;
    for (const part of Object.entries({ url, ...entrance, name, user, password })) this.placeholderValues.set(...part);
    this.first = name;
  }

  private async setUp(currentRun: StoreContext): Promise<void> {
    const { setup, name } = this.service;
    const title = `setup of ${name}`;
    this.isSettingUp = true;
    try {
      if (setup !== undefined) await currentRun.helper(title, setup, undefined, SETUP_TIMEOUT_FACTOR);
    } catch (error) {
      if (this.refusal === undefined || !(error instanceof CouldNotRun)) throw error;
      throw new CouldNotRun(error.fault, `${this.refusal}. Then ${error.message}`);
    }
    await this.awaitClosedConnections();
    this.hangUp();
    this.isSettingUp = false;
  }

  /** The setup must reach a database as soon as it has created it. */
  private async noticeNewDatabases(): Promise<void> {
    if (this.isSettingUp) this.further = await this.server.furtherDatabases();
  }

  private async pass(near: Socket, plain: Socket): Promise<void> {
    const { engine } = this.server;
    const transaction = new Transaction();
    let database = this.first;
    await this.noticeNewDatabases();
    engine.pass({
      near,
      far: await withTlsIfNeeded(engine, await this.server.account(), near, plain),
      guard: this.guard(),
      user: this.server.userForEveryLogin,
      chooseDatabase: (asked) => {
        this.refuseMergedNames(asked);
        database = this.further.includes(asked) ? asked : this.first;
        return database;
      },
      onStatement: async (statement) => {
        if (this.isSettingUp && CHANGES_DATABASES.test(statement.text))
          return statement.send(true).then(() => this.noticeNewDatabases());
        const copy = this.copies.find(({ name }) => name === database);
        if (branchStepOf(statement.text) !== undefined) copy?.xids.add(xidIn(statement.text) ?? '');
        const named = (run: StoreContext) => this.named(statement, transaction, copy, run);
        const event = await this.relayStatement(transaction.add(statement), near, named);
        if (event !== undefined && DUPLICATE_XID.test(event.response?.text ?? ''))
          this.refuseSharedXid(statement, copy);
        return event;
      },
    });
  }

  /** Two databases that became one would share their tables, such as that of the migrations. */
  private refuseMergedNames(asked: string): void {
    const isKnown = [this.first, ...this.further, ...OF_EVERY_SERVER].includes(asked);
    if (isKnown || this.isSettingUp || this.currentRun === undefined) return;
    this.aliasOfFirst ??= asked;
    if (asked === this.aliasOfFirst) return;
    const names = [this.aliasOfFirst, asked].toSorted().join(' and ');
    const remedy = 'Describe each as a service of its own, or create both in its "setup"';
    this.currentRun.refuse(
      new CouldNotRun('adapter', `the services use the databases ${names} of ${this.service.name}. ${remedy}`),
    );
  }

  /** A program that is right on two servers may use one xid at both. */
  private refuseSharedXid({ text }: Statement, own: DatabaseCopy | undefined): void {
    const xid = xidIn(text);
    if (xid !== undefined && this.copies.some((copy) => copy !== own && copy.xids.has(xid)))
      this.currentRun?.refuse(new CouldNotRun('adapter', SHARED_XID));
  }

  private async named(
    { text }: Statement,
    transaction: Transaction,
    copy: DatabaseCopy | undefined,
    run: StoreContext,
  ): Promise<NamedStatement> {
    const routines = await copy?.routines().catch((error: unknown) => {
      copy.forgetRoutines();
      this.reportUnreachable(error);
      throw error;
    });
    /** A worker that is starting may still be running its migrations. */
    if (run.polls.isLearningRoutine) copy?.forgetRoutines();
    const further = copy?.name === this.first ? undefined : copy?.name;
    const reachable = this.server.written.kind === 'mysql' ? this.further : [];
    return this.names.nameOf(text, { transaction, routines: routines ?? new Set(), further, reachable }, run);
  }
}
