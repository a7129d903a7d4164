// A purchase takes points, and charges a card. If the card is declined, one transaction marks it as failed, and does not give the points back.
import { FIXED, env, serve, call, postgres } from "./lib.mjs";
const db = await postgres(env.DATABASE_URL);
serve(env.PORT, { "POST /purchases/:id": async ({ id }) => {
  await db.tx(async (q) => { if ((await q("insert into purchases values ($1, 1) on conflict do nothing returning 1", id)).length) await q("update wallet set points = points - 30"); });
  const isPaid = await call(`${env.BANK_URL}/charges`, { order: id }, id).then(() => true, (e) => { if (e.status !== 402) throw e; });
  await db(isPaid ? "update purchases set paid = 1 where id = $1" : "update purchases set open = 0 where id = $1", id);
  if (FIXED && !isPaid) await db("update wallet set points = points + 30");
  return [isPaid ? 200 : 402];
} });
