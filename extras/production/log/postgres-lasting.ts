/**
 * Implements the reads and writes of a production log in PostgreSQL; postgres.ts calls `postgresLogAccess`. A statement that the client gives up goes on at the
 * server, and keeps its connection there. So the server itself limits how many writes may wait, over all parties and their restarts: each needs a *place*,
 * which is one of a few advisory locks. `productionLogSql` (store.ts) has the SQL, which also checks the log's identity.
 */
import type { Pool, PoolClient, PoolConfig, QueryResult } from 'pg';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';
import { durabilitySettingsIn, SETTINGS_QUERY } from './postgres-settings.ts';
import { type ProductionLogAccess, parseRegisterRow, productionLogSql } from './store.ts';

/** Reads and writes each have a pool of this size, so that reads go on while writes wait. */
const CONNECTIONS = 8;
const LONGEST_PAUSE_MS = 250;

/** Turns `synchronous_commit` on for this transaction alone, so that it also holds behind a pooler. A stricter value stays. */
const DURABLY = `set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), true)`;

/**
 * A write needs one of a few advisory locks, and keeps it while its commit waits for a synchronous standby. To cancel
 * that wait instead would show a decision that the standby lacks.
 */
const TAKE_PLACE = `SELECT FROM generate_series(1, greatest(4, current_setting('max_connections')::int / 6)) AS place
  WHERE pg_try_advisory_xact_lock(hashtext('finality log writes'), place) LIMIT 1`;

type SqlRow = Readonly<Record<string, unknown>>;

export function postgresLogAccess(
  poolOf: (config: PoolConfig) => Pool,
  quoted: (text: string) => string,
  table: string,
  timeoutMs: number,
): Required<ProductionLogAccess> & { close(): Promise<unknown> } {
  const config = { max: CONNECTIONS, connectionTimeoutMillis: timeoutMs, query_timeout: timeoutMs };
  const [readers, writers] = [poolOf(config), poolOf(config)];

  /** Two statements in one message are one transaction. Such a message takes no parameters, so they are literals. */
  async function rowOf(client: Pool | PoolClient, statement: string): Promise<SqlRow> {
    const limit = `SELECT set_config('lock_timeout', '${Math.ceil(timeoutMs)}', true)`;
    const results = (await client.query(`${limit}; ${statement}`)) as unknown as readonly QueryResult[];
    return results[1]?.rows[0];
  }

  function sqlWith(...values: readonly string[]): ReturnType<typeof productionLogSql> {
    if (values.some((value) => value.includes('\0')))
      throw new Error('the name of this register has a NUL character, which a log in PostgreSQL cannot keep');
    return productionLogSql(table, (number) => quoted(values[number - 1] ?? ''));
  }

  /** Returns whether the row was written, or undefined if no place has become free in time. Nothing was written then. */
  async function writeInPlace(client: PoolClient, statement: string): Promise<boolean | undefined> {
    const until = preciseTime() + timeoutMs;
    for (let pauseMs = 2; preciseTime() < until; pauseMs = Math.min(2 * pauseMs, LONGEST_PAUSE_MS)) {
      const { admitted, written } = await rowOf(client, statement);
      if (admitted === true) return written === true;
      await sleep(pauseMs);
    }
    return undefined;
  }

  return {
    async read({ compositeId, compositeDigest }) {
      const { read } = sqlWith(compositeId, compositeDigest);
      const row = await rowOf(readers, `SELECT *, pg_is_in_recovery() AS standby FROM (${read}) AS found`);
      if (row.standby === true) throw new Error('this server has become a standby, which may lack decisions');
      return parseRegisterRow(row);
    },
    async write({ compositeId, compositeDigest }, { value, writer }, identity = '') {
      const { writeIf } = sqlWith(compositeId, compositeDigest, value, writer, identity);
      const statement = `WITH place AS (${TAKE_PLACE}),
        written AS (${writeIf('EXISTS (TABLE place)')} RETURNING ${DURABLY})
        SELECT EXISTS (TABLE place) AS admitted, EXISTS (TABLE written) AS written`;
      const client = await writers.connect();
      const isWritten = await writeInPlace(client, statement).catch((error: Error) => {
        client.release(error);
        throw error;
      });
      client.release();
      if (isWritten === undefined) throw new Error('earlier writes still wait at the server: is its standby away?');
      return isWritten;
    },
    settings: async () =>
      durabilitySettingsIn((await readers.query(`${SETTINGS_QUERY}, ${DURABLY} AS commit`)).rows[0]),
    close: () => Promise.all([readers.end(), writers.end()]),
  };
}
