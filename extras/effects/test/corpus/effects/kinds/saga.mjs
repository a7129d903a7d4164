// A purchase takes points, and charges a card. MISTAKE selects what it does wrong, and the twin follows the fix of each report.
import { FIXED, env, serve, call, postgres } from "./lib.mjs";
const db = await postgres(env.DATABASE_URL), has = (mistake) => !FIXED && env.MISTAKE === mistake;
const charge = (id) => call(`${env.BANK_URL}/charges`, { order: id }, id).then(() => true, (e) => { if (e.status === 402) return false; throw e; });
async function finish(id) {
  const isPaid = await (has("error") ? charge(id).catch(() => "unclear") : charge(id).catch(() => charge(id)));
  if (isPaid === "unclear") return [503];
  if (isPaid) await db("update purchases set paid = 1 where id = $1", id);
  else await db.tx(async (q) => { await q("delete from purchases where id = $1", id); await q("update wallet set points = points + 30"); });
  return [isPaid ? 200 : 402];
}
if (!has("restart")) for (const { id } of await db("select id from purchases where paid is null")) await finish(id);
serve(env.PORT, { "POST /purchases/:id": async ({ id }) => {
  const begin = async (q) => { await q("update wallet set points = points - 30"); await q("insert into purchases values ($1)", id); };
  await (has("writes") ? begin(db) : db.tx(begin));
  return finish(id);
} });
