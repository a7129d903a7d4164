/** Bookings in PostgreSQL. A reservation is a prepared transaction: it holds the room, and outlives a crash. */
import { createHash } from 'node:crypto';
import type { HookCall } from 'composite-finality/sink';
import pg from 'pg';
import type { Line, Provider } from './ledger.ts';

const NO_SUCH_TRANSACTION = '42704';
const UNIQUE_VIOLATION = '23505';
const text = pg.escapeLiteral;

function poolAt(connectionString: string): pg.Pool {
  const pool = new pg.Pool({ connectionString, lock_timeout: 1_000 });
  /** A connection has ended; the next query opens another one. */
  return pool.on('error', () => {}).on('connect', (client) => client.on('error', () => {}));
}

/** The key names the transaction, so it must have fewer than 200 bytes. The probe reads the child from it. */
const keyOf = ({ compositeId, childId, reservationId }: HookCall): string =>
  JSON.stringify([compositeId, childId, createHash('sha256').update(reservationId).digest('hex').slice(0, 16)]);

/** Any other error is thrown, and the kit takes that for an unknown outcome. */
const unless = (code: string, query: Promise<unknown>): Promise<boolean> =>
  query.then(
    () => true,
    (error) => (error.code === code ? false : Promise.reject(error)),
  );

export async function bookings(url: string): Promise<Provider> {
  const pool = poolAt(url);
  await pool.query('CREATE TABLE IF NOT EXISTS bookings (key text PRIMARY KEY, room text UNIQUE, act jsonb)');
  const has = async (query: string, call: HookCall) => (await pool.query(query, [keyOf(call)])).rowCount === 1;
  const isBooked = (call: HookCall) => has('SELECT FROM bookings WHERE key = $1 AND act IS NOT NULL', call);
  /** False if the transaction has ended before, as after a lost reply. */
  const end = (how: string, call: HookCall) =>
    unless(NO_SUCH_TRANSACTION, pool.query(`${how} PREPARED ${text(keyOf(call))}`));
  return {
    async reserve(call) {
      if (await has('SELECT FROM pg_prepared_xacts WHERE gid = $1', call)) return 'done';
      const row = [keyOf(call), String(call.act.room), JSON.stringify(call.act)].map(text).join(', ');
      const hold = pool.query(`BEGIN; INSERT INTO bookings VALUES (${row}); PREPARE TRANSACTION ${text(keyOf(call))}`);
      return (await unless(UNIQUE_VIOLATION, hold)) ? 'done' : 'refused';
    },
    post: async (call) => ((await end('COMMIT', call)) || (await isBooked(call)) ? 'done' : 'refused'),
    /** A row without a room takes the key, so that a reserve that is still on its way holds nothing. */
    async release(call) {
      await end('ROLLBACK', call);
      await pool.query('INSERT INTO bookings (key) VALUES ($1) ON CONFLICT DO NOTHING', [keyOf(call)]);
      return 'done' as const;
    },
    lookup: async (call) => ((await isBooked(call)) ? 'done' : 'absent'),
  };
}

/** For the probe. */
export function linesAt(url: string): (state: Line['state']) => Promise<Line[]> {
  const pool = poolAt(url);
  const [held, posted] = ['gid AS key FROM pg_prepared_xacts', 'key, act FROM bookings WHERE act IS NOT NULL'];
  return async (state) =>
    (await pool.query(`SELECT ${state === 'held' ? held : posted}`)).rows.map(({ key, act }) => {
      const [compositeId, childId] = JSON.parse(key);
      return { key, compositeId, childId, act, state };
    });
}
