// A billing service that credits a wallet when a top-up is paid, and tells the merchant when a payment fails.
import { poll, post, postgres, repaired, serve, transaction } from "./web.mjs";

const pool = await postgres();
await pool.query(`
  CREATE TABLE IF NOT EXISTS wallets (id text PRIMARY KEY, credits int);
  CREATE TABLE IF NOT EXISTS top_ups (id text PRIMARY KEY, wallet text, credits int, status text);
  CREATE TABLE IF NOT EXISTS notices (top_up text PRIMARY KEY, type text, sent boolean DEFAULT false);
  INSERT INTO wallets VALUES ('w1', 0) ON CONFLICT DO NOTHING;
  INSERT INTO top_ups VALUES ('t1', 'w1', 100, 'pending') ON CONFLICT DO NOTHING`);

async function record(db, { topUp, outcome }) {
  const [row] = (await db.query("SELECT * FROM top_ups WHERE id = $1 FOR UPDATE", [topUp])).rows;
  const tell = (type) => db.query("INSERT INTO notices (top_up, type) VALUES ($1, $2) ON CONFLICT DO NOTHING", [topUp, type]);
  if (row.status === "settled") {
    if (repaired && outcome === "failed") await tell("failed-after-settlement");
  } else if (outcome === "succeeded") {
    await db.query("UPDATE top_ups SET status = 'settled' WHERE id = $1", [topUp]);
    await db.query("UPDATE wallets SET credits = credits + $2 WHERE id = $1", [row.wallet, row.credits]);
  } else {
    await db.query("UPDATE top_ups SET status = 'failed' WHERE id = $1", [topUp]);
    await tell("failed");
  }
  return [200];
}

poll(async () => {
  for (const { top_up: topUp, type } of (await pool.query("SELECT * FROM notices WHERE NOT sent")).rows) {
    await post(`${process.env.MERCHANT_URL}/hooks`, { topUp, type }, topUp);
    await pool.query("UPDATE notices SET sent = true WHERE top_up = $1", [topUp]);
  }
});

serve({ "POST /payments": (event) => transaction(pool, (db) => record(db, event)) });
