/**
 * Imitates a read replica of a database that the harness has started. Its URL usually leads to the database itself, so nothing lags. For a
 * lag, the database is copied, and the URL leads to that copy for a while. The copy lacks all later writes.
 */
import type { DatabaseServer } from '../../../harness/stores/server.ts';
import type { ReadReplica, StoreSnapshot } from '../store.ts';
import { DatabaseRelay } from './relay.ts';
import type { StatementWatch } from './statement-watch.ts';

export class SqlReadReplica implements ReadReplica {
  isUsed = false;
  private readonly server: DatabaseServer;
  private readonly primary: string;
  private readonly relays: DatabaseRelay[] = [];
  /** The database that a new connection gets. */
  private shown: string;

  constructor(server: DatabaseServer, primary: string) {
    this.server = server;
    this.primary = primary;
    this.shown = primary;
  }

  /** Opens a relay whose statements are pause points like all others of that watch, and returns its URL. */
  async openUrl(watch: StatementWatch): Promise<string> {
    const chooseDatabase = (): string => {
      this.isUsed = true;
      return this.shown;
    };
    const { engine } = this.server;
    const relay = await DatabaseRelay.open({ engine, account: await this.server.account(), chooseDatabase }, watch);
    this.relays.push(relay);
    return relay.urlOf(this.primary);
  }

  async takeSnapshot(): Promise<StoreSnapshot> {
    const copy = await this.server.snapshotOf(this.primary);
    return {
      show: () => this.leadTo(copy),
      end: async () => {
        if (this.shown === copy) this.leadTo(this.primary);
        await this.server.drop(copy);
      },
    };
  }

  close(): void {
    for (const relay of this.relays) relay.close();
  }

  /** A connection cannot change its database, so all are cut. */
  private leadTo(database: string): void {
    this.shown = database;
    for (const relay of this.relays) relay.cutConnections();
  }
}
