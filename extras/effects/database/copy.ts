/**
 * A `DatabaseCopy` is one clone of the template database, which one deployment of the program uses. The harness saves, restores and inspects it
 * through this class, whose connections (`HarnessConnection`) bypass the relay and so meet no faults. `Engine` has what differs between PostgreSQL and MySQL.
 *
 * A *prepared* transaction has voted in a two-phase commit, and keeps its locks until it is decided. An *xid* is its id. `DatabaseAccount` is a login at the
 * server.
 */

import type { DatabaseAccount, Engine, HarnessConnection } from '../../../conformance/harness/stores/engine.ts';
import { RowSnapshot } from '../../../conformance/harness/stores/row-snapshot.ts';
import type { WritingRoutines } from '../../../conformance/harness/stores/statements.ts';
import { sleep } from '../../../conformance/io/clock.ts';

/** MySQL lets another connection roll back a prepared transaction only once it has noticed that the transaction's own connection is closed. */
const [ROLLBACK_TRIES, ROLLBACK_PAUSE_MS] = [100, 20];

export class DatabaseCopy {
  readonly name: string;
  /** The ids of the distributed transactions that the program has used here. */
  readonly xids = new Set<string>();
  private readonly engine: Engine;
  private readonly account: DatabaseAccount;
  private readonly links: Promise<HarnessConnection>[] = [];
  private link: Promise<HarnessConnection> | undefined;
  private snapshot: Promise<RowSnapshot | undefined> | undefined;
  private knownRoutines: Promise<WritingRoutines> | undefined;

  constructor(name: string, engine: Engine, account: DatabaseAccount) {
    this.name = name;
    this.engine = engine;
    this.account = account;
  }

  sharedConnection(): Promise<HarnessConnection> {
    this.link ??= this.newConnection();
    return this.link;
  }

  newConnection(login = this.account): Promise<HarnessConnection> {
    const link = this.engine.connect(login, this.name);
    this.links.push(link);
    return link;
  }

  /** Saves its rows, unless they are saved already. */
  async saveRows(): Promise<void> {
    const taken = async () => {
      const snapshot = new RowSnapshot(this.engine, await this.newConnection());
      await snapshot.take();
      return snapshot;
    };
    this.snapshot ??= taken().catch(() => undefined);
    await this.snapshot;
  }

  /** Puts the saved rows back. Returns false if that has failed, or if none were saved. */
  async restore(): Promise<boolean> {
    return (await (await this.snapshot)?.restore().catch(() => false)) ?? false;
  }

  async hasTables(): Promise<boolean> {
    return (await this.engine.tables(await this.sharedConnection())).length > 0;
  }

  /** Whether a statement is waiting for a lock. */
  async isBlocked(): Promise<boolean> {
    return this.engine.isBlocked(await this.sharedConnection(), this.name).catch(() => false);
  }

  /** Returns the names of the stored functions and triggers. They are read at the first call, since a program may run its migrations when it starts. */
  routines(): Promise<WritingRoutines> {
    this.knownRoutines ??= this.sharedConnection()
      .then((link) => link.rows(this.engine.routines))
      .then((rows) => new Set(rows.map(({ name }) => String(name).toLowerCase())));
    return this.knownRoutines;
  }

  forgetRoutines(): void {
    this.knownRoutines = undefined;
  }

  async preparedXids(): Promise<readonly string[]> {
    return this.xids.size === 0 ? [] : this.engine.prepared(await this.sharedConnection(), [...this.xids]);
  }

  /** Rolls back the prepared transactions, which would keep the database from being dropped. */
  async rollBackPrepared(): Promise<void> {
    for (let tries = 0; tries < ROLLBACK_TRIES; tries++) {
      const left = await this.preparedXids().catch(() => []);
      if (left.length === 0) return;
      if (tries > 0) await sleep(ROLLBACK_PAUSE_MS);
      for (const xid of left) await (await this.sharedConnection()).rows(this.engine.rollbackOf(xid)).catch(() => {});
    }
  }

  async close(): Promise<void> {
    for (const opened of this.links) await opened.then((link) => link.close()).catch(() => {});
  }
}
