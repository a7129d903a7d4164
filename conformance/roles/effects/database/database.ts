/** The database of one deployment: a copy of its own, behind a port that records each statement and gives it the fault that is due. */
import { type AddressInfo, connect, type Server, type Socket } from 'node:net';
import { CouldNotRun } from '../../../process/could-not-run.ts';
import type { FaultName } from '../../../search/faults.ts';
import type { Lookups } from '../file/lookups.ts';
import { allowed, type Spec } from '../file/spec.ts';
import { asText, filledText, type Values } from '../file/values.ts';
import type { Site } from '../sandbox/site.ts';
import { type CallEvent, DATABASE, type Event, type Phase, PROGRAM } from '../verdict/events.ts';
import type { Account, Link, Statement } from './engine.ts';
import type { DatabaseServer } from './server.ts';
import { Snapshot } from './snapshot.ts';
import { faultsAt, kindOf, nameOf, shapeOf, type Tables, tablesOf } from './statements.ts';

/** What the database needs of the run. */
export interface Host {
  readonly spec: Spec;
  readonly site: Site;
  readonly lookups: Lookups;
  readonly life: number;
  readonly phase: Phase | undefined;
  /** Faults are being tried. */
  readonly isTrying: boolean;
  scrubbed(text: string): string;
  helper(name: string, command: string, values: undefined, patience: number): Promise<string>;
  meet(call: string, label: string): Promise<void>;
  mayBePoll(call: string): void;
  faultAt<Name extends FaultName>(call: string, faults: readonly Name[]): Name | undefined;
  record(event: Event): void;
  disturbed(ms: number): void;
  kill(): Promise<void>;
}

export interface DatabaseOptions {
  /** Statements get only the faults that can make a difference. */
  readonly isPruned: boolean;
  /** It may serve several runs. */
  readonly isKeeping: boolean;
}

/** The migrations of a real application take minutes, and a request that hangs should not be given as long. */
const SETUP_PATIENCE = 10;

export class Database {
  /** Of the statements that were fault points, by their names. */
  readonly tables = new Map<string, Tables>();
  /** The run that it serves, or has served last. */
  private host: Host | undefined;
  private readonly server: DatabaseServer;
  private readonly options: DatabaseOptions;
  private readonly sockets = new Set<Socket>();
  private readonly parts = new Map<string, unknown>();
  private opening: Promise<void> | undefined;
  private listener: Server | undefined;
  private link: Promise<Link> | undefined;
  private readonly links: Promise<Link>[] = [];
  private snapshot: Promise<Snapshot | undefined> | undefined;
  private name = '';
  private copy: string | undefined;

  constructor(server: DatabaseServer, options: DatabaseOptions) {
    this.server = server;
    this.options = options;
  }

  /** `url`, or a part of it. */
  value(name: string): unknown {
    return this.parts.get(name);
  }

  open(host: Host): Promise<void> {
    this.host = host;
    this.opening ??= this.begin(host);
    return this.opening;
  }

  /** Notes its rows when the server is ready for the first time, since that may have added some. */
  async keep(): Promise<void> {
    const taken = async () => {
      const snapshot = new Snapshot(this.server.engine, await this.newLink());
      await snapshot.take();
      return snapshot;
    };
    if (this.options.isKeeping) this.snapshot ??= taken().catch(() => undefined);
    await this.snapshot;
  }

  /** Puts those rows back. False if that cannot be done, for example while the program holds a lock. */
  async restore(): Promise<boolean> {
    return (await (await this.snapshot)?.restore().catch(() => false)) ?? false;
  }

  /** The rows of a query of the file, as JSON. It does not go through the port. */
  async query(name: string, sql: string, values: Values): Promise<{ readonly text: string; readonly json: unknown }> {
    const escaped: Values = (each) => asText(values(each)) && this.server.engine.escaped(asText(values(each)) ?? '');
    try {
      const text = JSON.stringify(await (await this.linked()).rows(filledText(sql, escaped)));
      return { text, json: JSON.parse(text) };
    } catch (error) {
      throw new CouldNotRun('adapter', `the query of ${name} failed: ${Object(error).message}`);
    }
  }

  async isBlocked(): Promise<boolean> {
    return this.server.engine.isBlocked(await this.linked(), this.name).catch(() => false);
  }

  async close(): Promise<void> {
    /** The first run may be ended while the server starts. The search then ends the server. */
    if (this.listener !== undefined) await this.opening?.catch(() => {});
    this.listener?.close();
    this.hangUp();
    if (this.copy !== undefined) await this.server.drop(this.copy);
    for (const opened of this.links) await opened.then((link) => link.close()).catch(() => {});
  }

  private linked(): Promise<Link> {
    this.link ??= this.newLink();
    return this.link;
  }

  private newLink(): Promise<Link> {
    const link = this.server.account().then((account) => this.server.engine.connect(account, this.name));
    this.links.push(link);
    return link;
  }

  private async begin(host: Host): Promise<void> {
    const { server } = this;
    const account = await server.account();
    this.listener = (await host.site.network.listen(0)).unref().on('connection', (near) => this.accept(near, account));
    const { port } = this.listener.address() as AddressInfo;
    const use = (name: string) => {
      const { user, password } = account;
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
      use(template);
      if (setup !== undefined) await host.helper('setup of the database', setup, undefined, SETUP_PATIENCE);
      this.hangUp();
    });
    use(this.copy);
    host.lookups.miss(['database'], 'the program sent no statement to this database while it was tested', true);
  }

  private hangUp(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  private accept(near: Socket, { address }: Account): void {
    const far = connect(address);
    for (const socket of [near, far]) {
      this.sockets.add(socket);
      socket.setNoDelay().on('error', () => {});
      socket.on('close', () => this.sockets.delete(socket));
    }
    near.on('close', () => far.destroy());
    far.on('close', () => near.destroySoon());
    this.server.engine.pass({ near, far, database: this.name, deal: (statement) => this.deal(statement, near) });
  }

  private async deal(statement: Statement, near: Socket): Promise<void> {
    const { host } = this;
    if (host === undefined) return void (await statement.send(true));
    const { life, phase, spec } = host;
    const { text, isInTransaction } = statement;
    const isIgnored = spec.database?.ignore?.some((part) => text.includes(part)) === true;
    if (host.isTrying) host.lookups.find(['database']);
    if (isIgnored || (!host.isTrying && phase === undefined)) return void (await statement.send(true));
    const shape = shapeOf(host.scrubbed(text));
    const [label, kind] = [nameOf(shape), kindOf(shape)];
    const call = `sql(${label})`;
    host.mayBePoll(call);
    if (kind === 'read' || kind === 'write') this.tables.set(label, tablesOf(shape, kind));
    if (kind !== 'upkeep') await host.meet(call, label);
    const faults = allowed(faultsAt(kind, isInTransaction, this.options.isPruned), spec);
    const fault = (kind === 'upkeep' || near.destroyed ? undefined : host.faultAt(call, faults)) ?? null;
    const about = { effect: null, verb: null, subject: '', key: null, changes: [], isReplay: false };
    const heard = fault === null ? 'ok' : 'unknown';
    const event: CallEvent = {
      type: 'call',
      from: PROGRAM,
      to: DATABASE,
      label,
      life,
      phase,
      fault,
      heard,
      reply: '',
      ...about,
    };
    host.record(event);
    if (fault !== null) host.disturbed(0);
    if (fault === 'serialization-failure') return void (await statement.conflict(kind === 'commit'));
    const said = await statement.send(fault === null);
    event.reply = fault === null ? said : `the database had answered ${said}`;
    if (fault === 'kill-after' && host.life === life) await host.kill();
    if (fault !== null) near.destroy();
  }
}
