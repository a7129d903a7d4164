// Tables: accounts, holds (also the fence) and payments. Holds last until they are ended.
import { randomUUID } from 'node:crypto';
import * as db from './db.mjs';

const OPENING = 10_000_000_000; // Sandbox accounts are funded on first use.
export const accountId = (act) => `accounts/${act.currency}/${act.account}`;
export const holdId = (key) => `holds/${key}`;

export async function load({ key, act }) {
  const hold = await db.get(holdId(key));
  const account = (await db.get(accountId(act))) ?? { opening: OPENING, available: OPENING, held: 0 };
  return { hold, account };
}

// The rules: from a call and its rows to an answer and the rows to write.
export function reserve({ key, act }, { hold, account }) {
  if (hold) return { answer: hold.state === 'held' ? 'done' : 'refused' };
  const amount = Number(act.amount);
  if (!Number.isSafeInteger(amount) || amount < 0 || amount > account.available) {
    return { answer: 'refused', writes: { [holdId(key)]: { state: 'declined' } } };
  }
  const writes = {
    [holdId(key)]: { state: 'held', account: accountId(act), amount },
    [accountId(act)]: { ...account, available: account.available - amount, held: account.held + amount },
  };
  return { answer: 'done', writes };
}

export function post({ key }, { hold, account }) {
  if (hold?.state === 'posted') return { answer: ['done', hold.payment] };
  if (hold?.state !== 'held') return { answer: 'refused' };
  const payment = randomUUID();
  const writes = {
    [holdId(key)]: { ...hold, state: 'posted', payment },
    [hold.account]: { ...account, held: account.held - hold.amount },
    [`payments/${payment}`]: { hold: holdId(key), account: hold.account, amount: hold.amount },
  };
  return { answer: ['done', payment], writes };
}

export function release({ key }, { hold, account }) {
  if (!hold) return { answer: 'done', writes: { [holdId(key)]: { state: 'fenced' } } };
  if (hold.state !== 'held') return { answer: hold.state === 'posted' ? 'unknown' : 'done' };
  const writes = {
    [holdId(key)]: { ...hold, state: 'released' },
    [hold.account]: { ...account, available: account.available + hold.amount, held: account.held - hold.amount },
  };
  return { answer: 'done', writes };
}

export const lookup = db.perKey(async ({ key }) => {
  const hold = await db.get(holdId(key));
  return hold?.state === 'posted' ? ['done', hold.payment] : 'absent';
});

export const execute = (rule) => async (call) => {
  const { answer, writes } = rule(call, await load(call));
  if (writes) await db.commit(writes);
  return answer;
};
export const withLocks = (hook) => db.perKey((call) => db.locked(accountId(call.act), () => hook(call)));
export const transaction = (rule) => withLocks(execute(rule));
export const hooks = { reserve: transaction(reserve), post: transaction(post), release: transaction(release), lookup };
