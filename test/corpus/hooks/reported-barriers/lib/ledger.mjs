// A double-entry ledger. Money goes from the customer to a shared hold account, and on to the merchant or back.
import { setTimeout as sleep } from 'node:timers/promises';
import { OPENING, covers, recordOf } from './books.mjs';
import { Conflict } from './db.mjs';
import { absent, done, refused } from './wire.mjs';

export const accountsOf = ({ currency, account }) => ({
  customer: `customer:${currency}:${account}`,
  hold: `hold:${currency}`,
  merchant: `merchant:${currency}`,
});
export const opening = (name) => (name.startsWith('customer:') ? OPENING : 0);
const balance = async (tx, name) => (await tx.get(`account/${name}`))?.balance ?? opening(name);

async function book(tx, transfer, from, to, state) {
  const { [from]: debit, [to]: credit } = accountsOf(transfer);
  const { key, amount } = transfer;
  const add = async (name, change) => tx.put(`account/${name}`, { name, balance: (await balance(tx, name)) + change });
  await Promise.all([
    add(debit, -amount),
    add(credit, amount),
    tx.put(`entry/${key}/${state}`, { key, debit, credit, amount }),
    tx.put(`transfer/${key}`, { ...transfer, state }),
  ]);
  return done(`tr-${key}`);
}

async function prepare(tx, call) {
  const [known, closed] = await Promise.all([tx.get(`transfer/${call.key}`), tx.get(`closed/${call.key}`)]);
  if (closed) return refused;
  if (known) return done(`tr-${call.key}`);
  const transfer = recordOf(call);
  if (covers(await balance(tx, accountsOf(transfer).customer), transfer)) return book(tx, transfer, 'customer', 'hold', 'pending');
  await tx.put(`closed/${call.key}`, true);
  return refused;
}

export async function execute(tx, { key }) {
  const transfer = await tx.get(`transfer/${key}`);
  if (transfer?.state === 'pending') return book(tx, transfer, 'hold', 'merchant', 'posted');
  return transfer?.state === 'posted' ? done(`tr-${key}`) : refused;
}

async function reject(tx, { key }) {
  const transfer = await tx.get(`transfer/${key}`);
  await tx.put(`closed/${key}`, true);
  return transfer?.state === 'pending' ? book(tx, transfer, 'hold', 'customer', 'voided') : done();
}

export function ledgerHooks(db) {
  const retrying = (step) => async (call) => {
    const deadline = Date.now() + 8000;
    for (let attempt = 1; ; attempt++) {
      try {
        return await db.transaction((tx) => step(tx, call), { serializable: true });
      } catch (error) {
        if (!(error instanceof Conflict) || Date.now() > deadline) throw error;
        await sleep(Math.random() * Math.min(10 * attempt, 100));
      }
    }
  };
  return {
    reserve: retrying(prepare),
    post: retrying(execute),
    release: retrying(reject),
    lookup: async ({ key }) => ((await db.get(`transfer/${key}`))?.state === 'posted' ? done(`tr-${key}`) : absent),
  };
}
