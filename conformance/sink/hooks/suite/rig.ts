/** Hooks that run in a fresh folder, with their provider. One rig serves a case, or generated schedules until one fails. */

import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { refuseDaemonOfSetup } from '../../../../harness/power/run.ts';
import type { TrialOptions } from '../../../../harness/trial.ts';
import { killStrays } from '../../../../io/launch/process.ts';
import { removeUnlessMounted } from '../../../../io/mounts.ts';
import { ChangeWatch } from '../../../../io/power/change-watch.ts';
import { type Connection, connect } from '../../../../kit/hooks/open.ts';
import type { Source } from '../file.ts';
import { mockedBooks } from './books.ts';
import { type Audit, auditing, type Listing, listing, setUp } from './own-books.ts';
import { ProviderServer } from './provider-server.ts';
import { TestProvider } from './test-provider.ts';

const LOG_KEPT = 65_536;

export class Rig {
  readonly provider: ProviderServer;
  /** From its start on. */
  connection!: Connection;
  list: Listing | undefined;
  audit: Audit | undefined;
  log = '';
  private readonly source: Source;
  readonly dataDir: string;
  private readonly power: TrialOptions['power'];
  private changes: ChangeWatch | undefined;

  constructor(source: Source, { nonce = '', dataDir, power }: Pick<TrialOptions, 'nonce' | 'dataDir' | 'power'>) {
    const { file } = source;
    this.source = source;
    this.dataDir = dataDir();
    this.power = power;
    this.provider = new ProviderServer(
      file?.provided ? mockedBooks(file.spec, file.provided, nonce) : new TestProvider(),
    );
  }

  async start(): Promise<void> {
    const { source, provider, dataDir } = this;
    if (this.connection === undefined) {
      await provider.open();
      const printed = (text: string): void => {
        this.log = (this.log + text).slice(-LOG_KEPT);
      };
      this.connection = connect(source, { providerUrl: provider.url, dataDir, printed });
      await setUp(source, this.connection);
      await refuseDaemonOfSetup(dataDir);
      this.power?.settle(dataDir);
      this.audit = auditing(source, this.connection);
      this.list = listing(source, this.connection);
    }
    await this.connection.start();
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
    await this.unwatch();
    this.provider.close();
  }
}

export async function inOtherRig<T>(source: Source, work: (rig: Rig) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'finality-'));
  const rig = new Rig(source, { dataDir: () => folder });
  try {
    await rig.start();
    return await work(rig);
  } finally {
    await rig.end();
    killStrays(folder);
    removeUnlessMounted(folder);
  }
}
