// A form with which an administrator pays out an expense: the bank moves the money to a clearing account, and a transfer is recorded.
import { post, postgres, repaired, serve, transaction } from "./web.mjs";

const pool = await postgres();
await pool.query(`
  CREATE TABLE IF NOT EXISTS holdings (id text PRIMARY KEY, amount int, state text, transfer int);
  CREATE TABLE IF NOT EXISTS transfers (id serial PRIMARY KEY, holding text, amount int);
  INSERT INTO holdings VALUES ('h1', 4200, 'pending', NULL) ON CONFLICT DO NOTHING`);

async function send(db, id) {
  const [holding] = (await db.query("SELECT * FROM holdings WHERE id = $1 FOR UPDATE", [id])).rows;
  if (repaired && holding.transfer) return [200];
  if (holding.state !== "settled") {
    if (holding.state !== "pending") throw new Error(`A holding that is ${holding.state} cannot be processed.`);
    await post(`${process.env.BANK_URL}/book-transfers`, { holding: id, amount: holding.amount }, id);
  }
  const [transfer] = (await db.query("INSERT INTO transfers (holding, amount) VALUES ($1, $2) RETURNING id", [id, holding.amount])).rows;
  await db.query("UPDATE holdings SET state = 'sent', transfer = $2 WHERE id = $1", [id, transfer.id]);
  return [200];
}

serve({
  "POST /payouts": ({ holding }) => transaction(pool, (db) => send(db, holding)),
  "POST /bank/settled": async ({ holding }) => {
    await pool.query("UPDATE holdings SET state = 'settled' WHERE id = $1", [holding]);
    return [200];
  },
});
