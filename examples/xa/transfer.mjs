/**
 * A transfer between two databases by XA, with a write-once log of its decisions. It is right, unless STYLE names a mistake:
 * - `no-log`: the recovery does not ask the log, and rolls back every branch that it finds;
 * - `no-recovery`: nothing looks for the branches that a crash has left.
 */
import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import mysql from 'mysql2/promise';

const { BANK_URL, PARTNER_URL, PORT, STYLE } = process.env;
const BRANCHES = { debit: BANK_URL, credit: PARTNER_URL };

async function connect(url) {
  const connection = await mysql.createConnection(url);
  return connection.on('error', () => {});
}

async function query(sql, values) {
  const connection = await connect(BANK_URL);
  const [rows] = await connection.query(sql, values).finally(() => connection.destroy());
  return rows;
}

/** The first proposal for a transaction wins. Returns the outcome that the log has. */
async function decide(xid, proposal) {
  await query('insert ignore into decision values (?, ?)', [xid, proposal]);
  const [{ outcome }] = await query('select outcome from decision where xid = ?', [xid]);
  return outcome;
}

async function preparedBranches() {
  return (await query('xa recover')).map(({ data, gtrid_length: length }) => {
    return { xid: String(data).slice(0, length), table: String(data).slice(length) };
  });
}

/** Goes on until no branch that `isWanted` is in doubt. */
async function recover(isWanted) {
  for (;;) {
    try {
      const branches = (await preparedBranches()).filter(isWanted);
      if (branches.length === 0) return;
      for (const { xid, table } of branches) {
        const outcome = STYLE === 'no-log' ? 'rollback' : await decide(xid, 'rollback');
        await query(`xa ${outcome} ?, ?`, [xid, table]);
      }
    } catch {
      await sleep(100);
    }
  }
}

async function commitBoth(xid, order) {
  const connections = new Map();
  try {
    for (const [table, url] of Object.entries(BRANCHES)) {
      const connection = await connect(url);
      connections.set(table, connection);
      await connection.query('xa start ?, ?', [xid, table]);
      await connection.query(`insert ignore into ${table} values (?)`, [order]);
      await connection.query('xa end ?, ?', [xid, table]);
      await connection.query('xa prepare ?, ?', [xid, table]);
    }
    if ((await decide(xid, 'commit')) !== 'commit') throw new Error('the log has a rollback');
    for (const [table, connection] of connections) await connection.query('xa commit ?, ?', [xid, table]);
  } finally {
    for (const connection of connections.values()) connection.destroy();
  }
}

async function transfer(order) {
  const xid = randomUUID();
  try {
    await commitBoth(xid, order);
    return 200;
  } catch {
    await recover((branch) => branch.xid === xid);
    return 503;
  }
}

if (STYLE !== 'no-recovery') await recover(() => true);
createServer(async ({ method, url }, response) => {
  response.writeHead(method === 'POST' ? await transfer(url.split('/').at(-1)) : 200).end();
}).listen(PORT, '127.0.0.1');
