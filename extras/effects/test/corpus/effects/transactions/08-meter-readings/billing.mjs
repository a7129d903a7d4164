import { consume } from '../shared/broker.mjs';
import { postgres, transaction } from '../shared/postgres.mjs';
import { repaired, serve } from '../shared/service.mjs';

const db = postgres(process.env.DATABASE_URL);
await consume('readings', 1, async ({ id, meter, units }, ack) => {
  const fresh = await transaction(db, async (tx) => {
    const { rowCount } = await tx.query('INSERT INTO readings VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, meter, units]);
    if (rowCount) await tx.query('UPDATE meters SET units = units + $2 WHERE id = $1', [meter, units]);
    return rowCount > 0;
  });
  if (fresh || repaired) ack();
});
serve({});
