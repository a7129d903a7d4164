import { consume } from '../shared/broker.mjs';
import { postgres, transaction } from '../shared/postgres.mjs';
import { repaired, serve, warn } from '../shared/service.mjs';

const db = postgres(process.env.DATABASE_URL);
await consume('purchases', 10, async ({ id, member, amount }, ack) => {
  try {
    await transaction(db, async (tx) => {
      const { rowCount } = await tx.query('INSERT INTO awards VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, member, amount]);
      if (rowCount) await tx.query('UPDATE members SET points = points + $2 WHERE id = $1', [member, amount]);
    });
  } catch (error) {
    if (repaired) throw error;
    warn(error);
  }
  ack();
});
serve({});
