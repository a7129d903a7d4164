/** Hooks that run in a fresh folder, with their provider. One rig serves a case, or generated schedules until one fails. */

import { mkdtempSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { refuseDaemonOfSetup } from '../../../../harness/power/run.ts';
import type { Target } from '../../../../harness/process/targets/target.ts';
import type { TrialOptions } from '../../../../harness/trial.ts';
import { killStrays } from '../../../../io/launch/process.ts';
import { removeUnlessMounted } from '../../../../io/mounts.ts';
import { ChangeWatch } from '../../../../io/power/change-watch.ts';
import type { CreateHooks, HooksSetting } from '../../../../kit/hooks/instance.ts';
import { type Connection, canReserve, connect, type Setting } from '../../../../kit/hooks/open.ts';
import type { Source } from '../file.ts';
import { mockedBooks } from './books.ts';
import { HooksDatabase } from './database.ts';
import type { SharedServer } from './database-server.ts';
import { functionInstance, Instances, moduleInstance } from './instances.ts';
import { type Audit, auditing, type Listing, listing, setUp, setUpDatabase, withInvariant } from './own-books.ts';
import { ProviderServer } from './provider-server.ts';
import { TestProvider } from './test-provider.ts';

const LOG_KEPT = 65_536;

/** What all rigs of a run have in common. */
export interface Hooked {
  readonly source: Source;
  /** If the file has a `database`. */
  readonly databases: SharedServer | undefined;
  /** If the hooks are given as a function. */
  readonly create?: CreateHooks;
  readonly always?: Target['always'];
}

export class Rig {
  readonly provider: ProviderServer;
  /** From its start on. */
  connection!: Connection;
  list: Listing | undefined;
  audit: Audit | undefined;
  readonly database: HooksDatabase | undefined;
  log = '';
  private readonly source: Source;
  readonly dataDir: string;
  private readonly power: TrialOptions['power'];
  private readonly create: CreateHooks | undefined;
  private readonly always: Target['always'];
  private instances: Instances | undefined;
  private changes: ChangeWatch | undefined;

  constructor(
    { source, databases, create, always }: Hooked,
    { nonce = '', dataDir, power }: Pick<TrialOptions, 'nonce' | 'dataDir' | 'power'>,
  ) {
    const { file } = source;
    this.source = source;
    this.create = create;
    this.always = always;
    this.dataDir = dataDir();
    this.power = power;
    this.database = databases && new HooksDatabase(databases.server, this.dataDir);
    this.provider = new ProviderServer(
      file?.provided ? mockedBooks(file.spec, file.provided, nonce) : new TestProvider(),
    );
  }

  async start(): Promise<void> {
    const { source, provider, dataDir, database } = this;
    if (this.connection === undefined) {
      await provider.open();
      const printed = (text: string): void => {
        this.log = (this.log + text).slice(-LOG_KEPT);
      };
      const setting: Setting = { providerUrl: provider.url, dataDir, printed };
      const setUpTemplate = (url: string) => setUpDatabase(source, connect(source, { ...setting, databaseUrl: url }));
      const connection = connect(source, {
        ...setting,
        ...(database && { databaseUrl: await database.open(setUpTemplate) }),
      });
      this.instances = this.inJavaScript({ providerUrl: provider.url, dataDir }, printed);
      const { send, start, canReverse, kill } = this.instances ?? connection;
      this.connection = { ...connection, send, start, canReverse, kill };
      await setUp(source, this.connection);
      await refuseDaemonOfSetup(dataDir);
      this.power?.settle(dataDir);
      this.audit = withInvariant(auditing(source, this.connection, database), this.always);
      this.list = listing(source, this.connection, database);
    }
    await this.connection.start();
  }

  get canReserve(): boolean {
    return canReserve(this.source) && this.instances?.hooks?.includes('reserve') !== false;
  }

  private inJavaScript(setting: HooksSetting, printed: (text: string) => void): Instances | undefined {
    const { source, create } = this;
    if (create !== undefined) return new Instances(source, () => functionInstance(create, setting, printed));
    const [, file] = /^module:(.*)$/s.exec(source.where) ?? [];
    return file === undefined ? undefined : new Instances(source, () => moduleInstance(file, setting, printed));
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
    await this.instances?.end();
    await this.unwatch();
    this.provider.close();
    await this.database?.close();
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
