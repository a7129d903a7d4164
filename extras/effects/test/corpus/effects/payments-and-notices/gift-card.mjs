// A shop that takes a gift card at checkout.
import mysql from "mysql2/promise";
import { repaired, serve, transaction } from "./web.mjs";

const pool = mysql.createPool(process.env.DATABASE_URL);
await pool.query("CREATE TABLE IF NOT EXISTS cards (code VARCHAR(40) PRIMARY KEY, balance INT)");
await pool.query("CREATE TABLE IF NOT EXISTS orders (id VARCHAR(40) PRIMARY KEY, card VARCHAR(40), discount INT, due INT)");
await pool.query("INSERT IGNORE INTO cards VALUES ('GIFT', 50)");

async function checkout(db, { order, card, total }) {
  const [[{ balance }]] = await db.query(`SELECT balance FROM cards WHERE code = ? ${repaired ? "FOR UPDATE" : ""}`, [card]);
  const discount = Math.min(Math.max(balance, 0), total);
  const [added] = await db.query("INSERT IGNORE INTO orders VALUES (?, ?, ?, ?)", [order, card, discount, total - discount]);
  if (added.affectedRows) await db.query("UPDATE cards SET balance = balance - ? WHERE code = ?", [discount, card]);
  return [200, { order }];
}

serve({ "POST /checkout": (body) => transaction(pool, (db) => checkout(db, body)) });
