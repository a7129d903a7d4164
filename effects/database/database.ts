/** The database of one deployment: a copy of its own of the template. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { asText, filledText, type Values } from '../../io/values.ts';
import { parsePoint, placeOfStatement } from '../history/points.ts';
import type { Guard, Link } from './engine.ts';
import type { Host, Named } from './host.ts';
import type { DatabaseServer } from './server.ts';
import { Snapshot } from './snapshot.ts';
import { isCompound, kindOf, nameOf, type Routines, shapeOf, type Tables, tablesOf } from './statements.ts';
import { Store } from './store.ts';
import { Transaction } from './transactions.ts';

export interface DatabaseOptions {
  /** Statements get only the faults that can make a difference. */
  readonly isPruned: boolean;
  /** It may serve several runs. */
  readonly isKeeping: boolean;
}

/** The migrations of a real application take minutes, and a request that hangs should not be given as long. */
const SETUP_PATIENCE = 10;
/** It ends a transaction and outlasts a crash, as a commit does. */
const PREPARE = /\bprepare\s+transaction\b/i;

export class Database extends Store {
  readonly member = 'database';
  /** Of the statements that were fault points, by their names. */
  readonly tables = new Map<string, Tables>();
  private readonly server: DatabaseServer;
  private readonly options: DatabaseOptions;
  private link: Promise<Link> | undefined;
  /** For the queries of the file, which have no more rights than the program. */
  private reader: Promise<{ readonly link: Link; readonly user: string }> | undefined;
  private readonly lackedRights: boolean;
  private readonly links: Promise<Link>[] = [];
  private snapshot: Promise<Snapshot | undefined> | undefined;
  /** Read at the first statement that is tested, since a program may run its migrations when it starts. */
  private routines: Promise<Routines> | undefined;
  private refusal: string | undefined;
  private name = '';
  private mayPrepare = false;
  private copy: string | undefined;

  constructor(server: DatabaseServer, options: DatabaseOptions) {
    super(options.isPruned);
    this.server = server;
    this.options = options;
    this.lackedRights = server.lacksRights;
  }

  get warnings(): readonly string[] {
    return [...(this.server.tenancy?.warnings ?? [])];
  }

  async keep(): Promise<void> {
    const taken = async () => {
      const snapshot = new Snapshot(this.server.engine, await this.newLink());
      await snapshot.take();
      return snapshot;
    };
    if (this.options.isKeeping) this.snapshot ??= taken().catch(() => undefined);
    await this.snapshot;
  }

  async restore(): Promise<boolean> {
    if (this.lackedRights !== this.server.lacksRights || (await this.hasPrepared())) return false;
    return (await (await this.snapshot)?.restore().catch(() => false)) ?? false;
  }

  /** The rows of a query of the file, as JSON. It does not go through the port. */
  async query(name: string, sql: string, values: Values): Promise<{ readonly text: string; readonly json: unknown }> {
    const escaped: Values = (each) => asText(values(each)) && this.server.engine.escaped(asText(values(each)) ?? '');
    const [guard, statement] = [this.guard(), filledText(sql, escaped)];
    try {
      const login = this.server.login();
      this.reader ??= login.then(async ({ user }) => ({
        user,
        link: await (guard ? this.newLink(login) : this.linked()),
      }));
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
    return (await this.prepared()).length > 0;
  }

  async isBlocked(): Promise<boolean> {
    return this.server.engine.isBlocked(await this.linked(), this.name).catch(() => false);
  }

  override async close(): Promise<void> {
    await super.close();
    /** They would keep the database from being dropped. */
    for (const name of await this.prepared().catch(() => []))
      await (await this.linked()).rows(`rollback prepared '${this.server.engine.escaped(name)}'`).catch(() => {});
    if (this.copy !== undefined) await this.server.drop(this.copy);
    for (const opened of this.links) await opened.then((link) => link.close()).catch(() => {});
  }

  private async prepared(): Promise<readonly string[]> {
    const query = 'select gid from pg_prepared_xacts where database = current_database()';
    return this.mayPrepare ? (await (await this.linked()).rows(query)).map(({ gid }) => String(gid)) : [];
  }

  private linked(): Promise<Link> {
    this.link ??= this.newLink();
    return this.link;
  }

  /** A script that sets up may go on after a refusal, as `psql` does. What is under test is not judged after one. */
  private guard(): Guard | undefined {
    return this.server.tenancy?.guard(this.name, (why) => {
      this.refusal = why;
      if (this.host?.isTrying) this.host.refuse(new CouldNotRun('adapter', why));
      else this.server.tenancy?.warnings.add(why);
    });
  }

  private newLink(login = this.server.account()): Promise<Link> {
    const link = login.then((account) => this.server.engine.connect(account, this.name));
    this.links.push(link);
    return link;
  }

  protected async begin(host: Host): Promise<void> {
    const { server } = this;
    const { address, tls } = await server.account();
    const secured = async (near: Socket, socket: Socket) => {
      await server.engine.askForTls(near, socket);
      const far = connectSecurely({ ...tls, socket }).on('error', () => {});
      return once(far, 'secureConnect').then(() => far);
    };
    const port = await this.listen(host.site, address, async (near, far) => {
      const transaction = new Transaction();
      return server.engine.pass({
        near,
        far: tls === undefined ? far : await secured(near, far),
        database: this.name,
        guard: this.guard(),
        deal: (statement) => {
          this.mayPrepare ||= server.written.kind === 'postgres' && PREPARE.test(statement.text);
          return this.deal(transaction.add(statement), near, (run) => this.named(statement.text, transaction, run));
        },
      });
    });
    const use = async (name: string) => {
      const { user, password } = await server.login();
      /** A password such as `postgres` is the user's, and is hidden with the URL that has it. */
      if (!/^[a-z]*$/.test(password)) host.deployment.credentials.add(password);
      const who = [user, password]
        .filter((part) => part !== '')
        .map(encodeURIComponent)
        .join(':');
      const url = `${server.engine.scheme}://${who}@127.0.0.1:${port}/${name}`;
      for (const part of Object.entries({ url, host: '127.0.0.1', port, name, user, password }))
        this.parts.set(...part);
      this.name = name;
    };
    this.copy = await server.copy(async (template) => {
      const { setup } = host.spec.database ?? {};
      await use(template);
      try {
        if (setup !== undefined) await host.helper('setup of the database', setup, undefined, SETUP_PATIENCE);
      } catch (error) {
        if (this.refusal === undefined || !(error instanceof CouldNotRun)) throw error;
        throw new CouldNotRun(error.fault, `${this.refusal}. Then ${error.message}`);
      }
      await this.drained();
      this.hangUp();
    });
    await use(this.copy);
  }

  private async named(text: string, transaction: Transaction, { schedule, scrubbed, polls }: Host): Promise<Named> {
    this.routines ??= this.linked()
      .then((link) => link.rows(this.server.engine.routines))
      .then((rows) => new Set(rows.map(({ name }) => String(name).toLowerCase())));
    const routines = await this.routines.catch((error: unknown) => {
      this.routines = undefined;
      this.unreachable(error);
      throw error;
    });
    /** A worker that is starting may still be running its migrations. */
    if (polls.isLearningRoutine) this.routines = undefined;
    const scrubbedShapeOf = (statement: string) => shapeOf(scrubbed(statement), this.server.written.kind);
    const shape = scrubbedShapeOf(text);
    const [label, kind] = [nameOf(shape), PREPARE.test(shape) ? 'commit' : kindOf(shape, routines)] as const;
    if (kind === 'read' || kind === 'write') this.tables.set(label, tablesOf(shape, kind));
    /** A query that writes and commits has a name of its own, so it is told from others as any statement is. */
    const committedTables = kind === 'commit' ? tablesOf(shape, 'write').names : [];
    const isBareCommit = kind === 'commit' && committedTables.length === 0;
    const commit = `commit of ${label}`;
    /** A stored failure may name the commit of a `with` that only reads. */
    const isHeld =
      isCompound(shape, routines) ||
      schedule.some(({ at }) => parsePoint(at).place === placeOfStatement(this.member, commit));
    return {
      call: placeOfStatement(this.member, label),
      label,
      kind,
      tables: this.tables.get(label)?.names ?? committedTables,
      ...(isBareCommit && { transaction: transaction.fingerprint(scrubbedShapeOf) }),
      ...(isHeld && { commit: { call: placeOfStatement(this.member, commit), label: commit } }),
    };
  }
}
