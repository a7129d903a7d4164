/**
 * Tracks which workers of a campaign are alive. A worker holds an advisory lock on its connection, and PostgreSQL releases the lock when the process dies. The
 * next worker that looks then returns the dead worker's jobs to the queue. No timeout is involved, so a slow block is never taken for a dead worker.
 */
import { hostname } from 'node:os';
import type pg from 'pg';
import * as z from 'zod';
import { VERSION } from '../../../runs/version.ts';
import { CONNECTION_FAILED, type Database, DatabaseProblem, rowsOf } from './database.ts';
import { ADVISORY_LOCK_KEY, QUEUE_SCHEMA } from './tables.ts';

/** Makes the server close the connection of a machine that has been silent for 25 s. */
const KEEPALIVE = `select set_config('tcp_keepalives_idle', '10', false), set_config('tcp_keepalives_interval', '5', false),
  set_config('tcp_keepalives_count', '3', false)`;

/** Registers a worker and takes its lock in one statement, so that no other worker sees the row without the lock. */
const ENTER = `with me as (
  insert into finality.workers (release, host, process, threads) values ($1, $2, $3, $4) returning id
) select id, pg_advisory_lock(${ADVISORY_LOCK_KEY}, id)::text from me`;

const idRow = z.object({ id: z.int() });

export class WorkerLivenessLock {
  private readonly client: pg.PoolClient;
  private readonly id: number;
  private isLost = false;
  /** The last query on this connection. The next one waits for it. */
  private last: Promise<unknown> = Promise.resolve();

  private constructor(client: pg.PoolClient, id: number) {
    this.client = client;
    this.id = id;
    const lose = () => {
      this.isLost = true;
    };
    client.on('error', lose);
    client.on('end', lose);
  }

  static async enter(database: Database, threads: number): Promise<WorkerLivenessLock> {
    const client = await database.connection();
    await rowsOf(client, z.unknown(), KEEPALIVE);
    const [row] = await rowsOf(client, idRow, ENTER, [VERSION, hostname(), process.pid, threads]);
    if (row === undefined) throw new Error('a row that was written did not come back');
    return new WorkerLivenessLock(client, row.id);
  }

  /** Records the id of the worker's graphile-worker pool, by which its jobs are locked. Call this before the worker takes its first job. */
  async registerPool(pool: string): Promise<void> {
    await this.rows(z.unknown(), 'update finality.workers set pool = $2 where id = $1', [this.id, pool]);
  }

  async rows<T>(row: z.ZodType<T>, sql: string, values: readonly unknown[]): Promise<readonly T[]> {
    return this.inTurn(() => rowsOf(this.client, row, sql, values));
  }

  async requeueJobsOfDeadWorkers(): Promise<void> {
    await this.inTurn(() => requeueJobsOfDeadWorkers(this.client, this.id));
  }

  /** Runs `work` after the earlier queries. It fails once the lock is lost, since other workers may have taken this worker's jobs. */
  private inTurn<T>(work: () => Promise<T>): Promise<T> {
    const turn = this.last.then(() => {
      if (!this.isLost) return work();
      const remedy = 'its blocks are done by others; start the worker again';
      throw new DatabaseProblem('the connection was lost', remedy, CONNECTION_FAILED);
    });
    this.last = turn.catch(() => {});
    return turn;
  }

  async leave(): Promise<void> {
    try {
      await this.rows(z.unknown(), 'delete from finality.workers where id = $1', [this.id]);
    } catch {
      /** The other workers will find this one dead, which has the same effect. */
    } finally {
      this.client.release(true);
    }
  }
}

/** Removes the workers whose lock is free, and returns their jobs to the queue. `own` is the caller's id: a session can always take its own lock again. */
export async function requeueJobsOfDeadWorkers(client: pg.Pool | pg.ClientBase, own: number = 0): Promise<void> {
  const dead = `delete from finality.workers where id <> $1 and pg_try_advisory_xact_lock(${ADVISORY_LOCK_KEY}, id)`;
  await rowsOf(client, z.unknown(), dead, [own]);
  const held = `select distinct locked_by from ${QUEUE_SCHEMA}.jobs where locked_by is not null
    and not exists (select from finality.workers where pool = locked_by)`;
  await rowsOf(client, z.unknown(), `select ${QUEUE_SCHEMA}.force_unlock_workers(array(${held}))::text`);
}
