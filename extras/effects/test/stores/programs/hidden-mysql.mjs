/** Wrong programs on MySQL whose writes do not look like writes. STYLE chooses one, and FORM how it spells them. */
import { randomBytes, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import { ignore, STYLE, serve } from './serve.mjs';

const { FORM, STORE_URL } = process.env;

const STYLES = {
  /** Two procedures commit one after the other, so a kill between them loses the entry. */
  async procedures(order, connect) {
    const connection = await connect();
    await connection.query(`set autocommit = ${FORM}`);
    const isNew = await connection.query('call mark(?)', [order]).catch(({ code }) => code !== 'ER_DUP_ENTRY');
    if (isNew) await connection.query('call enter(?)', [order]);
  },

  /** After an error it rolls both branches back, although one may have committed. */
  async splits(order, connect) {
    const [xid, branches] = [randomUUID(), Object.entries({ seen: await connect(), entry: await connect() })];
    try {
      for (const [table, connection] of branches) {
        await connection.query('xa start ?, ?', [xid, table]);
        await connection.query(`insert into ${table} select ? where not exists (select 1 from ${table}) ${FORM}`, [
          order,
        ]);
        for (const verb of ['end', 'prepare']) await connection.query(`xa ${verb} ?, ?`, [xid, table]);
      }
      for (const [table, connection] of branches) await connection.query('xa commit ?, ?', [xid, table]);
    } catch (error) {
      for (const [, connection] of branches) connection.destroy();
      await sleep(1000);
      for (const [table] of branches) await (await connect()).query('xa rollback ?, ?', [xid, table]).catch(ignore);
      throw error;
    }
  },

  /** Nothing decides a branch that a kill has left prepared. */
  async abandons(order, connect) {
    const connection = await connect();
    const [found] = await connection.query('select id from entry where id = ?', [order]);
    if (found.length > 0) return;
    const xid = Buffer.concat([Buffer.from([0xff, 0, 0x27, 0x5c]), randomBytes(12)]).toString(FORM);
    await connection.query('xa start ?', [xid]);
    await connection.query('insert into entry values (?)', [order]);
    for (const verb of ['end', 'prepare', 'commit']) await connection.query(`xa ${verb} ?`, [xid]);
  },

  /** Only a trigger keeps a second row out. */
  trigger: async (order, connect) => (await connect()).query('insert into guarded values (?)', [order]).catch(ignore),
};

serve(async (order) => {
  const connections = [];
  const connect = async () => {
    const connection = await createConnection({ uri: STORE_URL, charset: 'binary' });
    connections.push(connection);
    return connection.on('error', ignore);
  };
  await STYLES[STYLE](order, connect).finally(() => connections.map((each) => each.destroy()));
  return 200;
});
