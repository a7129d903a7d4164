// Faulty. Release marks the reservation cancelled and leaves the reserved total as it was.
import { openDb } from '../lib/db.mjs';
import { stockHooks } from '../lib/stock.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const db = openDb();

serveStdio({
  ...stockHooks(db),
  release: ({ key }) => db.transaction(async (tx) => {
    const fence = await tx.getForUpdate(`fence/${key}`);
    if (!fence) await tx.put(`fence/${key}`, 'suspended');
    if (fence !== 'tried') return done();
    const row = await tx.get(`reservation/${key}`);
    await tx.put(`reservation/${key}`, { ...row, state: 'cancelled' });
    await tx.put(`fence/${key}`, 'rolled-back');
    return done();
  }),
});
