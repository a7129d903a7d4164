/**
 * The URL for reads of a database that the harness has started. It leads to a real replica, which is started when the first client connects.
 * Outside a lag, each statement waits until the replica has caught up, so that the load of the machine changes no result.
 */
import type { DatabaseAccount } from '../../../harness/stores/engine.ts';
import { Replica } from '../../../harness/stores/replica.ts';
import type { DatabaseServer } from '../../../harness/stores/server.ts';
import { CouldNotRun } from '../../../io/could-not-run.ts';
import { summarizeThrown } from '../../../io/thrown.ts';
import type { ReadReplica } from '../store.ts';
import { DatabaseRelay, type ReplicaOfRelay } from './relay.ts';
import type { StatementWatch } from './statement-watch.ts';

/**
 * A lag hits all databases of a replica. So cases that run `at once` on one server each borrow a replica of their own, and cases that run
 * `in turns` share one.
 */
export type UseOfServer = 'at once' | 'in turns';

/** The replicas of each server that no case has borrowed. */
const freeReplicas = new WeakMap<DatabaseServer, Promise<Replica>[]>();

export class SqlReadReplica implements ReadReplica, ReplicaOfRelay {
  isStarting = false;
  problem: CouldNotRun | undefined;
  private readonly primary: DatabaseServer;
  private readonly use: UseOfServer;
  private readonly free: Promise<Replica>[];
  private readonly relays: DatabaseRelay[] = [];
  private replica: Promise<Replica> | undefined;

  constructor(primary: DatabaseServer, use: UseOfServer) {
    this.primary = primary;
    this.use = use;
    this.free = freeReplicas.getOrInsert(primary, []);
  }

  get isUsed(): boolean {
    return this.replica !== undefined;
  }

  /** Opens a relay, and returns its URL. With a watch, its statements are pause points like all others of that watch. */
  async openUrl(database: string, watch?: StatementWatch): Promise<string> {
    const { engine } = this.primary;
    const account = await this.primary.account();
    const relay = await DatabaseRelay.open({ engine, account, chooseDatabase: () => database, replica: this }, watch);
    this.relays.push(relay);
    return relay.urlOf(database);
  }

  async account(): Promise<DatabaseAccount> {
    this.replica ??= this.start();
    return (await this.replica).account;
  }

  catchUp(): Promise<void> {
    return this.ifUsed((replica) => replica.catchUp());
  }

  beginLag(): Promise<void> {
    return this.ifUsed((replica) => replica.pause());
  }

  endLag(): Promise<void> {
    return this.ifUsed((replica) => replica.resume());
  }

  /** A case that has run out of time may end during its lag. */
  async close(): Promise<void> {
    for (const relay of this.relays) relay.close();
    await this.endLag().catch(() => {});
    const isReusable = this.use === 'at once' && this.problem === undefined;
    if (this.replica !== undefined && isReusable) this.free.push(this.replica);
    this.replica = undefined;
  }

  /** A replica that runs already may not have this database yet, so it must catch up before the first login. */
  private async start(): Promise<Replica> {
    const starting = this.free.pop() ?? Replica.of(this.primary);
    if (this.use === 'in turns') this.free.push(starting);
    this.isStarting = true;
    try {
      await (await starting).catchUp();
      return await starting;
    } catch (error) {
      throw this.noteProblem(error);
    } finally {
      this.isStarting = false;
    }
  }

  private async ifUsed(work: (replica: Replica) => Promise<void>): Promise<void> {
    await this.replica?.then(work).catch((error: unknown) => Promise.reject(this.noteProblem(error)));
  }

  private noteProblem(error: unknown): CouldNotRun {
    this.problem ??= new CouldNotRun('harness', `the read replica cannot be used: ${summarizeThrown(error).message}`);
    return this.problem;
  }
}
