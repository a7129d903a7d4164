import { publisher, relay, withOutbox } from '../shared/broker.mjs';
import { postgres } from '../shared/postgres.mjs';
import { serve } from '../shared/service.mjs';

const db = postgres(process.env.DATABASE_URL);
relay(db, await publisher('purchases'));
serve({
  async 'POST /purchases'({ id, member, amount }) {
    await withOutbox(db, 'INSERT INTO purchases VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, member, amount], { id, member, amount });
    return [201, { id }];
  },
});
