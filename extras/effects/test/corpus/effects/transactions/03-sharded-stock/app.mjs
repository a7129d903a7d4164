import { randomUUID } from 'node:crypto';
import mysql from 'mysql2/promise';
import { every, Refusal, repaired, serve, warn } from '../shared/service.mjs';

const pool = (uri) => mysql.createPool({ uri, connectionLimit: 8, connectTimeout: 5000 });
const shards = { north: pool(process.env.NORTH_URL), south: pool(process.env.SOUTH_URL) };
const log = pool(process.env.NORTH_URL);
const query = async (db, sql, values) => (await db.query({ sql, timeout: 10_000 }, values))[0];
const running = new Set();
const unwritten = new Map();

/** The first outcome that is written stands. */
async function write(xid, outcome) {
  await query(log, 'INSERT INTO xa_log VALUES (?, ?) ON DUPLICATE KEY UPDATE xid = xid', [xid, outcome]);
  return (await query(log, 'SELECT outcome FROM xa_log WHERE xid = ?', [xid]))[0].outcome;
}

async function decide(xid, outcome) {
  if (repaired) return write(xid, outcome);
  unwritten.set(xid, outcome);
  return outcome;
}

every(1000, async () => {
  for (const [xid, outcome] of unwritten) {
    await write(xid, outcome);
    unwritten.delete(xid);
  }
});

const ending = (outcome) => `XA ${outcome === 'commit' ? 'COMMIT' : 'ROLLBACK'} ?, ?`;

every(2000, async () => {
  for (const [name, shard] of Object.entries(shards)) {
    for (const row of await query(shard, 'XA RECOVER')) {
      const data = String(row.data);
      const xid = data.slice(0, row.gtrid_length);
      if (!xid.startsWith('move-') || data.slice(row.gtrid_length) !== name || running.has(xid)) continue;
      const outcome = unwritten.get(xid) ?? (await write(xid, 'abort'));
      await query(shard, ending(outcome), [xid, name]).catch(warn);
    }
  }
});

serve({
  async 'POST /moves'({ id, sku, quantity }) {
    const xid = `move-${randomUUID()}`;
    const open = new Map();
    running.add(xid);
    try {
      for (const [name, change] of [['north', -quantity], ['south', quantity]]) {
        const connection = await shards[name].getConnection();
        open.set(name, connection);
        await query(connection, 'SET innodb_lock_wait_timeout = 4');
        await query(connection, 'XA START ?, ?', [xid, name]);
        try {
          await query(connection, 'INSERT INTO moves VALUES (?, ?, ?)', [id, sku, change]);
        } catch (error) {
          if (error.code === 'ER_DUP_ENTRY' && name === 'north') return [200, { id }];
          throw error;
        }
        const sql = 'UPDATE stock SET quantity = quantity + ? WHERE sku = ? AND quantity + ? >= 0';
        if (!(await query(connection, sql, [change, sku, change])).affectedRows) throw new Refusal('not enough stock');
        await query(connection, 'XA END ?, ?', [xid, name]);
      }
      for (const [name, connection] of open) await query(connection, 'XA PREPARE ?, ?', [xid, name]);
      const outcome = await decide(xid, 'commit');
      for (const [name, connection] of open) {
        try {
          await query(connection, ending(outcome), [xid, name]);
          open.delete(name);
          connection.release();
        } catch (error) {
          warn(error);
        }
      }
      return [outcome === 'commit' ? 201 : 503, { id }];
    } finally {
      // Closing rolls back a branch that is not prepared, and hands a prepared one to recovery.
      for (const connection of open.values()) connection.destroy();
      running.delete(xid);
    }
  },
});
