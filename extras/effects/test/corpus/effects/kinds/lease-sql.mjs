// One seat, under a lock in a table that lasts 20 s. A slow write outlives the lock, and the next request buys the seat too. The twin's write is conditional.
import { FIXED, env, serve } from "./lib.mjs";
import { sqlAt } from "./sql.mjs";
const db = await sqlAt(env.STORE_URL);
serve(env.PORT, { "POST /tickets/:id": async ({ id }) => {
  if (!(await db(`update seat set locked = ${Date.now() + 20_000} where locked < ${Date.now()}`))) return [409];
  const [{ owner }] = await db("select owner from seat");
  const isSold = owner === id || (owner === null && (await db(`update seat set owner = '${id}'${FIXED ? " where owner is null" : ""}`)));
  await db("update seat set locked = 0");
  return [isSold ? 200 : 400];
} });
