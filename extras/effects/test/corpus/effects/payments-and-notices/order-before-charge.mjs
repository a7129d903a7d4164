// A shop that hears from its gateway twice for a payment: that the charge is paid, and that the order is paid.
import { postgres, repaired, serve } from "./web.mjs";

const pool = await postgres();
await pool.query("CREATE TABLE IF NOT EXISTS orders (id text PRIMARY KEY, status text, charge text)");
await pool.query("INSERT INTO orders VALUES ('o1', 'new', 'open') ON CONFLICT DO NOTHING");

serve({
  "POST /webhook": async ({ type, order }) => {
    if (type === "charge.paid") {
      await pool.query("UPDATE orders SET charge = 'paid', status = 'pending' WHERE id = $1 AND charge = 'open'", [order]);
      return [200];
    }
    const { rowCount } = await pool.query(`UPDATE orders SET status = 'paid' WHERE id = $1 ${repaired ? "AND charge = 'paid'" : ""}`, [order]);
    return [rowCount ? 200 : 503];
  },
});
