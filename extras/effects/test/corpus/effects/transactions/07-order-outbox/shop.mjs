import { publisher, relay, withOutbox } from '../shared/broker.mjs';
import { postgres } from '../shared/postgres.mjs';
import { repaired, serve } from '../shared/service.mjs';

const db = postgres(process.env.DATABASE_URL);
relay(db, await publisher('orders', repaired));
serve({
  async 'POST /orders'({ id, sku, quantity }) {
    await withOutbox(db, 'INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, sku, quantity], { id, sku, quantity });
    return [201, { id }];
  },
});
