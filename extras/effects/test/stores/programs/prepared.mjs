/**
 * Writes an entry by a prepared transaction of PostgreSQL, and commits whatever is prepared after a crash or an error. With the style
 * `trusts-errors`, it takes an error of the server at COMMIT PREPARED for a rollback.
 */
import { randomUUID } from 'node:crypto';
import pg from 'pg';
import { ignore, STYLE, serve } from './serve.mjs';

async function run(...statements) {
  const client = new pg.Client(process.env.STORE_URL).on('error', ignore);
  await client.connect();
  try {
    let result;
    for (const statement of statements) result = await client.query(statement);
    return result.rows;
  } finally {
    await client.end();
  }
}

async function recover() {
  for (const { gid } of await run('select gid from pg_prepared_xacts where database = current_database()'))
    await run(`commit prepared '${gid}'`);
}

await recover();
serve(async (order) => {
  const gid = randomUUID();
  const insert = `insert into entry values ('${order}') on conflict do nothing`;
  await run('begin', insert, `prepare transaction '${gid}'`).catch((error) =>
    recover().then(() => Promise.reject(error)),
  );
  const isTrusted = (error) => STYLE === 'trusts-errors' && error instanceof pg.DatabaseError;
  await run(`commit prepared '${gid}'`).catch((error) => isTrusted(error) || recover());
  return 200;
});
