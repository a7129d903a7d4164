// Wallets with available, frozen and spent totals; a trade row for each key; a barrier row for each key and step.
import { OPENING, covers, recordOf } from './books.mjs';
import { absent, done, refused } from './wire.mjs';

export const walletId = ({ currency, account }) => `wallet/${currency}/${account}`;
export const newWallet = ({ currency, account }) => ({ currency, account, available: OPENING, frozen: 0, spent: 0 });
export const enter = (tx, key, step, by = step) => tx.insertIgnore(`barrier/${key}/${step}`, { by });
export const lockWallet = async (tx, trade) => (await tx.getForUpdate(walletId(trade))) ?? newWallet(trade);

export async function move(tx, trade, from, to) {
  const wallet = await lockWallet(tx, trade);
  await tx.put(walletId(trade), { ...wallet, [from]: wallet[from] - trade.amount, [to]: wallet[to] + trade.amount });
}

export async function freeze(tx, call, readWallet = lockWallet) {
  const trade = recordOf(call);
  const wallet = await readWallet(tx, trade);
  if (!covers(wallet.available, trade)) return refused;
  await tx.put(walletId(trade), { ...wallet, available: wallet.available - trade.amount, frozen: wallet.frozen + trade.amount });
  await tx.put(`trade/${call.key}`, { ...trade, state: 'frozen' });
  return done();
}

export async function repeatedTry(tx, { key }) {
  const trade = await tx.get(`trade/${key}`);
  return trade && trade.state !== 'cancelled' ? done() : refused;
}

export async function confirm(tx, { key }) {
  const trade = await tx.get(`trade/${key}`);
  if (trade?.state !== 'frozen') throw new Error('nothing is frozen');
  return finish(tx, trade, 'spent', 'confirmed');
}

export async function cancel(tx, { key }) {
  const trade = await tx.get(`trade/${key}`);
  return trade?.state === 'frozen' ? finish(tx, trade, 'available', 'cancelled') : done();
}

export async function finish(tx, trade, column, state) {
  await move(tx, trade, 'frozen', column);
  await tx.put(`trade/${trade.key}`, { ...trade, state });
  return done();
}

// Each step first locks the key's try barrier, so the steps of a key take turns.
export const walletHooks = (db) => ({
  reserve: (call) => db.transaction(async (tx) => ((await enter(tx, call.key, 'try')) ? freeze(tx, call) : repeatedTry(tx, call))),
  post: (call) => db.transaction(async (tx) => {
    await tx.getForUpdate(`barrier/${call.key}/try`);
    return (await enter(tx, call.key, 'confirm')) ? confirm(tx, call) : done();
  }),
  release: (call) => db.transaction(async (tx) => {
    const neverTried = await enter(tx, call.key, 'try', 'cancel');
    const first = await enter(tx, call.key, 'cancel');
    return first && !neverTried ? cancel(tx, call) : done();
  }),
  lookup: async ({ key }) => ((await db.get(`trade/${key}`))?.state === 'confirmed' ? done() : absent),
});
