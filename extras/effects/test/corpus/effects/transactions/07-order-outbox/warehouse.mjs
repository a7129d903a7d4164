import { consume } from '../shared/broker.mjs';
import { postgres } from '../shared/postgres.mjs';
import { serve } from '../shared/service.mjs';

const db = postgres(process.env.DATABASE_URL);
await consume('orders', 10, async ({ id, sku, quantity }, ack) => {
  await db.query('INSERT INTO shipments VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, sku, quantity]);
  ack();
});
serve({});
