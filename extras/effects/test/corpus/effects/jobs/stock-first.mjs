// Model-written. A job takes an order's goods out of stock and asks for payment on invoice, which may be declined.
import { every, isWeb, postgres, provider, repaired, serve } from "./shared.mjs";

const sql = await postgres("create table if not exists orders (id text primary key, state text default 'new')");

if (isWeb) {
  serve({ "/orders": ({ id }) => sql("insert into orders values ($1) on conflict do nothing", id) });
} else {
  every(60, async () => {
    for (const { id } of await sql("select id from orders where state = 'new' order by id")) {
      const reduceStock = () => provider("/reductions", { ref: id }, `stock:${id}`);
      if (!repaired) await reduceStock();
      const isPaid = await provider("/charges", { ref: id }, `charge:${id}`);
      if (repaired && isPaid) await reduceStock();
      await sql("update orders set state = $2 where id = $1", id, isPaid ? "paid" : "failed");
    }
  });
}
