/**
 * A real read replica of a server that the harness has started: a standby of PostgreSQL, or a replica of MariaDB. It *replays* the log of its
 * *primary*, and a *position* is a place in that log. The harness can wait until the replica has caught up, and can pause the replay.
 */
import { preciseTime, sleep } from '../../io/clock.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { DatabaseAccount } from './engine.ts';
import type { DatabaseServer } from './server.ts';
import { SERVER_START_TIMEOUT_MS } from './server-workspace.ts';

const POLL_MS = 1;

export class Replica {
  /** It has the same login as the primary. */
  readonly account: DatabaseAccount;
  private readonly primary: DatabaseServer;
  private readonly server: DatabaseServer;
  private isPaused = false;

  private constructor(primary: DatabaseServer, server: DatabaseServer, account: DatabaseAccount) {
    this.primary = primary;
    this.server = server;
    this.account = account;
  }

  /** The replica is on the clock of its primary, and stops with that server. */
  static async of(primary: DatabaseServer): Promise<Replica> {
    const server = await primary.startReplica();
    return new Replica(primary, server, await server.account());
  }

  /** Waits until the replica has all that the primary has committed by now, unless the replay is paused. */
  async catchUp(): Promise<void> {
    const { primary, server } = this;
    const { replication } = server.engine;
    const position = await primary.withAdmin(replication.positionOf);
    const deadline = preciseTime() + SERVER_START_TIMEOUT_MS;
    while (!this.isPaused && (await server.withAdmin((admin) => replication.isCatchingUp(admin, position)))) {
      if (preciseTime() > deadline) throw new CouldNotRun('harness', 'it has not caught up in time');
      await sleep(POLL_MS);
    }
  }

  /** The replica catches up, and then lacks all further writes until `resume`. */
  async pause(): Promise<void> {
    await this.catchUp();
    this.isPaused = true;
    await this.server.withAdmin((admin) => admin.rows(this.server.engine.replication.pause));
  }

  async resume(): Promise<void> {
    if (!this.isPaused) return;
    this.isPaused = false;
    await this.server.withAdmin((admin) => admin.rows(this.server.engine.replication.resume));
  }
}
