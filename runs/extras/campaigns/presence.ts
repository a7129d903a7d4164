/**
 * Who is at work. A worker holds an advisory lock for as long as its connection stands, and PostgreSQL lets go of it the moment the process dies;
 * the next worker that looks sees it and gives its jobs back to the queue. No clock decides, so a slow block is never taken for a dead worker.
 */
import { hostname } from 'node:os';
import type pg from 'pg';
import * as z from 'zod';
import { VERSION } from '../../version.ts';
import { CONNECTION_FAILED, type Database, DatabaseProblem, rowsOf } from './database.ts';
import { LOCKS, QUEUE } from './tables.ts';

/** A machine that is gone without a word answers no keepalive: after 25 s the server closes its connection. */
const KEEPALIVE = `select set_config('tcp_keepalives_idle', '10', false), set_config('tcp_keepalives_interval', '5', false),
  set_config('tcp_keepalives_count', '3', false)`;

/** The row is there for others only once the lock is held. */
const ENTER = `with me as (
  insert into finality.workers (release, host, process, threads) values ($1, $2, $3, $4) returning id
) select id, pg_advisory_lock(${LOCKS}, id)::text from me`;

const idRow = z.object({ id: z.int() });

export class Presence {
  private readonly client: pg.PoolClient;
  private readonly id: number;
  private isLost = false;
  /** One query after the other. */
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

  static async enter(database: Database, threads: number): Promise<Presence> {
    const client = await database.connection();
    await rowsOf(client, z.unknown(), KEEPALIVE);
    const [row] = await rowsOf(client, idRow, ENTER, [VERSION, hostname(), process.pid, threads]);
    if (row === undefined) throw new Error('a row that was written did not come back');
    return new Presence(client, row.id);
  }

  /** Before it takes its first job. */
  async call(pool: string): Promise<void> {
    await this.rows(z.unknown(), 'update finality.workers set pool = $2 where id = $1', [this.id, pool]);
  }

  async rows<T>(row: z.ZodType<T>, sql: string, values: readonly unknown[]): Promise<readonly T[]> {
    return this.inTurn(() => rowsOf(this.client, row, sql, values));
  }

  async giveBackWhatTheDeadHold(): Promise<void> {
    await this.inTurn(() => giveBackWhatTheDeadHold(this.client, this.id));
  }

  /** Fails once the lock is gone: others have this worker's jobs by then. */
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
      /** Then it is found dead, which comes to the same. */
    } finally {
      this.client.release(true);
    }
  }
}

/** `own`: the worker that asks, whose lock is no hindrance to itself. */
export async function giveBackWhatTheDeadHold(client: pg.Pool | pg.ClientBase, own: number = 0): Promise<void> {
  const dead = `delete from finality.workers where id <> $1 and pg_try_advisory_xact_lock(${LOCKS}, id)`;
  await rowsOf(client, z.unknown(), dead, [own]);
  const held = `select distinct locked_by from ${QUEUE}.jobs where locked_by is not null
    and not exists (select from finality.workers where pool = locked_by)`;
  await rowsOf(client, z.unknown(), `select ${QUEUE}.force_unlock_workers(array(${held}))::text`);
}
