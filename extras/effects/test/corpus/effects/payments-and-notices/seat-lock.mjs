// A ticket shop that reserves a seat under a lock in Redis, and then opens a checkout session.
import { randomUUID } from "node:crypto";
import Redis from "ioredis";
import { post, postgres, repaired, serve, transaction } from "./web.mjs";

const redis = new Redis(process.env.REDIS_URL).on("error", (error) => console.error(error.message));
const pool = await postgres();
await pool.query(`
  CREATE TABLE IF NOT EXISTS seats (id text PRIMARY KEY, status text);
  CREATE TABLE IF NOT EXISTS bookings (id text PRIMARY KEY, seat text, status text);
  INSERT INTO seats VALUES ('A1', 'available') ON CONFLICT DO NOTHING`);

async function locked(name, work) {
  const token = randomUUID();
  while (!(await redis.set(name, token, "PX", 2000, "NX"))) await new Promise((resolve) => setTimeout(resolve, 100));
  try {
    return await work();
  } finally {
    await redis.eval("if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", 1, name, token);
  }
}

async function reserve(db, booking, seat) {
  const { rowCount } = await db.query(`UPDATE seats SET status = 'reserved' WHERE id = $1 ${repaired ? "AND status = 'available'" : ""}`, [seat]);
  if (rowCount) await db.query("INSERT INTO bookings VALUES ($1, $2, 'pending') ON CONFLICT DO NOTHING", [booking, seat]);
}

serve({
  "POST /bookings": async ({ booking, seat }) => {
    const [{ status }] = (await pool.query("SELECT status FROM seats WHERE id = $1", [seat])).rows;
    if (status === "available") await locked(`seat:${seat}`, () => transaction(pool, (db) => reserve(db, booking, seat)));
    if (!(await pool.query("SELECT 1 FROM bookings WHERE id = $1", [booking])).rowCount) return [409];
    return [201, await post(`${process.env.GATEWAY_URL}/sessions`, { booking, seat }, booking)];
  },
});
