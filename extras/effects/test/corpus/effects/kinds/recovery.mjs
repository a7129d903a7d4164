// A coordinator logs each prepared transaction, and rolls it back at its next start. But the name has the id of the process, so that statement gets an error.
import { randomUUID } from "node:crypto";
import { FIXED, env, serve, store, postgres } from "./lib.mjs";
const db = await postgres(env.DATABASE_URL), log = store("log"), me = FIXED ? "coordinator" : randomUUID();
for (const id in log.all) if (log.all[id]) { await db(`rollback prepared '${me}-${id}'`).catch(() => {}); log.set(id, false); }
serve(env.PORT, { "POST /entries/:id": async ({ id }) => {
  if ((await db("select 1 from entries where id = $1", id)).length) return [200];
  log.set(id, true);
  await db.tx(async (q) => { await q("insert into entries values ($1)", id); await q(`prepare transaction '${me}-${id}'`); });
  await db(`commit prepared '${me}-${id}'`);
  log.set(id, false);
  return [200];
} });
