/** Hooks that run in a fresh folder, with their provider. One rig serves a case, or generated schedules until one fails. */

import { mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { databasesOf } from '../../../../effects/file/spec.ts';
import type { HooksOptions } from '../../../../harness/hooks-options.ts';
import { refuseDaemonOfSetup } from '../../../../harness/power/run.ts';
import type { TrialOptions } from '../../../../harness/trial.ts';
import { CannotStart } from '../../../../io/could-not-run.ts';
import { killStrays, processesOf } from '../../../../io/launch/process.ts';
import { isBusy } from '../../../../io/launch/tree.ts';
import { removeUnlessMounted } from '../../../../io/mounts.ts';
import { ChangeWatch } from '../../../../io/power/change-watch.ts';
import { thrownOf, thrownText } from '../../../../io/thrown.ts';
import type { CreateHooks } from '../../../../kit/hooks/instance.ts';
import { type Connection, canReserve, connect, type Setting } from '../../../../kit/hooks/open.ts';
import type { Source } from '../file.ts';
import { mockedBooks } from './books.ts';
import { HooksDatabase } from './database/database.ts';
import { expectDriverErrors } from './database/driver-errors.ts';
import type { DatabaseSource } from './database/sources.ts';
import { functionInstance, Instances, moduleInstance, type Surroundings } from './instances.ts';
import type { BoundLedger } from './money/accounts.ts';
import {
  type Audit,
  auditing,
  boundLedger,
  invariantOf,
  type Listing,
  ledgerOfFile,
  listing,
  setUp,
  setUpDatabase,
} from './own-books.ts';
import { ProviderServer } from './provider-server.ts';
import { TestProvider } from './test-provider.ts';
import { HooksClock } from './time/hooks-clock.ts';

const LOG_KEPT = 65_536;

/** What all rigs of a run have in common. */
export interface Hooked extends Omit<HooksOptions, 'database'> {
  readonly source: Source;
  readonly database?: DatabaseSource | undefined;
  /** If the hooks are given as a function. */
  readonly create?: CreateHooks;
}

/** The port of the harness has no TLS, on which some drivers insist by default. */
const WITHOUT_TLS = { PGSSLMODE: 'disable' };

/** Leads a process to the relay, also by each variable that has the URL of the option `database`. */
function variablesFor({ relayed: { url, directUrl } }: HooksDatabase, { file }: Source): Record<string, string> {
  if (file !== undefined && databasesOf(file.spec).length > 0) return WITHOUT_TLS;
  const names = ['DATABASE_URL', ...Object.keys(process.env).filter((name) => process.env[name] === directUrl)];
  return { ...WITHOUT_TLS, ...Object.fromEntries(names.map((name) => [name, url])) };
}

export class Rig {
  readonly provider: ProviderServer;
  /** From its start on, as are the fields below. */
  connection!: Connection;
  list: Listing | undefined;
  /** The option `always`. */
  invariant: Audit | undefined;
  /** That, and the invariants of the file. */
  audit: Audit | undefined;
  ledger: BoundLedger | undefined;
  database: HooksDatabase | undefined;
  /** Only if the case skips time. */
  clock: HooksClock | undefined;
  log = '';
  /** Told of an uncaught error that would have ended the process of the hooks. */
  onDriverError: () => void = () => {};
  readonly dataDir: string;
  private readonly hooked: Hooked;
  private readonly power: TrialOptions['power'];
  private readonly skipsTime: boolean;
  private instances: Instances | undefined;
  private changes: ChangeWatch | undefined;
  private stopExpectingErrors: (() => void) | undefined;
  /** An uncaught error is then one of hooks that are dead already. */
  private isCutting = false;
  private isOver = false;

  constructor(
    hooked: Hooked,
    { nonce = '', dataDir, power }: Pick<TrialOptions, 'nonce' | 'dataDir' | 'power'>,
    skipsTime = false,
  ) {
    const { file } = hooked.source;
    this.hooked = hooked;
    this.dataDir = dataDir();
    this.power = power;
    this.skipsTime = skipsTime;
    this.provider = new ProviderServer(
      file?.provided ? mockedBooks(file.spec, file.provided, nonce) : new TestProvider(),
    );
  }

  async start(): Promise<void> {
    if (this.connection === undefined) await this.setUp();
    await this.connection.start();
  }

  get canReserve(): boolean {
    return canReserve(this.hooked.source) && this.instances?.hooks?.includes('reserve') !== false;
  }

  get isFunction(): boolean {
    return this.hooked.create !== undefined;
  }

  get sharesDatabase(): boolean {
    return this.hooked.database?.isShared === true;
  }

  /** Other cases wait for a shared database, and a clock that was moved is ahead. */
  get isReusable(): boolean {
    return !this.sharesDatabase && !this.skipsTime;
  }

  /** From now on, an uncaught error of their database's driver is the harness's doing. A skip of time is such a fault too. */
  beforeFault(): void {
    if (!this.isFunction) return;
    this.stopExpectingErrors ??= expectDriverErrors((error) => {
      this.printed(`uncaught after a fault, which counts as a kill: ${thrownText(thrownOf(error))}\n`);
      if (!this.isCutting) this.onDriverError();
    });
  }

  /** Returns a function that says whether one of their present processes is computing. */
  watchProcesses(): () => boolean {
    const processes = this.isFunction ? [] : processesOf(this.dataDir);
    return () => processes.some(isBusy);
  }

  private readonly printed = (text: string): void => {
    this.log = (this.log + text).slice(-LOG_KEPT);
  };

  private readonly onClock = <Result>(work: () => Result): Result => (this.clock ? this.clock.inside(work) : work());

  private readonly afterClose = async (): Promise<void> => {
    this.isCutting = true;
    await this.database?.cutLeftovers();
    this.isCutting = false;
    this.clock?.afterKill();
  };

  private async setUp(): Promise<void> {
    const { provider, dataDir, printed, onClock, afterClose } = this;
    const { source } = this.hooked;
    await provider.open();
    const places = { providerUrl: provider.url, dataDir };
    const database = await this.openDatabase({ ...places, printed, variables: WITHOUT_TLS });
    if (this.skipsTime && !this.isOver) this.clock = new HooksClock(this.isFunction, dataDir, database);
    const setting = { ...places, ...(database && { databaseUrl: database.relayed.url }) };
    const variables = { ...(database && variablesFor(database, source)), ...this.clock?.variables };
    const connection = connect(source, { ...setting, printed, variables });
    this.instances = this.inJavaScript({ setting, printed, variables, onClock, afterClose });
    const { send, start, canReverse, kill } = this.instances ?? connection;
    this.connection = { ...connection, send, start, canReverse, kill };
    await setUp(source, this.connection);
    await refuseDaemonOfSetup(dataDir);
    this.power?.settle(dataDir);
    this.openBooks();
  }

  private async openDatabase(setting: Setting): Promise<HooksDatabase | undefined> {
    const { source, database } = this.hooked;
    if (database === undefined) return undefined;
    const setUpTemplate = (databaseUrl: string) => setUpDatabase(source, connect(source, { ...setting, databaseUrl }));
    const relayed = await database.open(setUpTemplate, this.skipsTime);
    /** A case that was cut short must not take a lock that nobody would give back. */
    if (this.isOver) throw new CannotStart('the case is over');
    this.database = new HooksDatabase(relayed, this);
    if (database.isShared) await this.database.awaitTurn();
    return this.database;
  }

  private openBooks(): void {
    const { connection, database, onClock } = this;
    const { source, always, ledger = ledgerOfFile(source, connection, database) } = this.hooked;
    const setting = { dataDir: this.dataDir, databaseUrl: database?.relayed.directUrl ?? '' };
    const ofTest = always && invariantOf(() => onClock(() => always(setting)));
    const ofFile = auditing(source, connection, database);
    this.invariant = ofTest;
    this.audit = ofTest === undefined ? ofFile : async () => (await ofTest()) ?? ofFile?.();
    this.list = listing(source, connection, database);
    this.ledger = ledger && boundLedger(ledger, setting, onClock, source.file?.sample);
  }

  private inJavaScript(surroundings: Surroundings): Instances | undefined {
    const { source, create } = this.hooked;
    if (create !== undefined) return new Instances(source, () => functionInstance(create, surroundings));
    const [, file] = /^module:(.*)$/s.exec(source.where) ?? [];
    return file === undefined ? undefined : new Instances(source, () => moduleInstance(file, surroundings));
  }

  /** Kills the hooks, and watches their changes from their next start on. `supervisor` is the path of that program. */
  async watch(supervisor: string): Promise<ChangeWatch> {
    await this.connection.kill();
    this.changes = new ChangeWatch(this.dataDir, supervisor);
    return this.changes;
  }

  /** Kills the hooks. Their next start is not watched. */
  async unwatch(): Promise<void> {
    this.changes?.close();
    this.changes = undefined;
    await this.connection?.kill();
  }

  async end(): Promise<void> {
    this.isOver = true;
    await this.instances?.end();
    await this.unwatch();
    this.provider.close();
    this.clock?.close();
    await this.database?.close();
    this.stopExpectingErrors?.();
  }
}

/** Its folder lies beside `dataDir`, so that a module need not be compiled again. */
export async function inOtherRig<T>(hooked: Hooked, dataDir: string, work: (rig: Rig) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(dirname(dataDir), 'other-'));
  const rig = new Rig(hooked, { dataDir: () => folder });
  try {
    await rig.start();
    return await work(rig);
  } finally {
    await rig.end();
    killStrays(folder);
    removeUnlessMounted(folder);
  }
}
