// A stock of voucher value: a pool for each currency, a reservation and a fence row for each key.
import { OPENING, covers, recordOf } from './books.mjs';
import { absent, done, refused } from './wire.mjs';

const lockPool = async (tx, { currency }) => (await tx.getForUpdate(`pool/${currency}`)) ?? { currency, onHand: OPENING, reserved: 0 };

async function book(tx, row, state, { onHand = 0, reserved }) {
  const pool = await lockPool(tx, row);
  await tx.put(`pool/${row.currency}`, { ...pool, onHand: pool.onHand + onHand, reserved: pool.reserved + reserved });
  await tx.put(`reservation/${row.key}`, { ...row, state });
}

export const steps = {
  async reserve(tx, call) {
    const fence = await tx.getForUpdate(`fence/${call.key}`);
    if (fence) return fence === 'tried' || fence === 'committed' ? done() : refused;
    const row = recordOf(call);
    const pool = await lockPool(tx, row);
    const enough = covers(pool.onHand - pool.reserved, row);
    await tx.put(`fence/${call.key}`, enough ? 'tried' : 'declined');
    if (!enough) return refused;
    await book(tx, row, 'reserved', { reserved: row.amount });
    return done();
  },
  async post(tx, { key }) {
    const fence = await tx.getForUpdate(`fence/${key}`);
    if (fence !== 'tried') return fence === 'committed' ? done() : refused;
    const row = await tx.get(`reservation/${key}`);
    await book(tx, row, 'issued', { onHand: -row.amount, reserved: -row.amount });
    await tx.put(`fence/${key}`, 'committed');
    return done();
  },
  async release(tx, { key }) {
    const fence = await tx.getForUpdate(`fence/${key}`);
    if (!fence) await tx.put(`fence/${key}`, 'suspended');
    if (fence !== 'tried') return done();
    const row = await tx.get(`reservation/${key}`);
    await book(tx, row, 'cancelled', { reserved: -row.amount });
    await tx.put(`fence/${key}`, 'rolled-back');
    return done();
  },
};

export const stockHooks = (db) => ({
  reserve: (call) => db.transaction((tx) => steps.reserve(tx, call)),
  post: (call) => db.transaction((tx) => steps.post(tx, call)),
  release: (call) => db.transaction((tx) => steps.release(tx, call)),
  lookup: async ({ key }) => ((await db.get(`reservation/${key}`))?.state === 'issued' ? done() : absent),
});
