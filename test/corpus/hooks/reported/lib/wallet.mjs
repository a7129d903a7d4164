// Model-written. Right hooks on a wallet table. Holds do not expire.
import { load, save, locked, roundTrip, wrap } from './wire.mjs';
export const empty = () => ({ rows: {}, accounts: {} });
export const read = () => load('books', empty());
export const account = (db, c) => db.accounts[c.act.currency + ':' + c.act.account] ??= { free: 1e9, frozen: 0, paid: 0 };
export function move(db, c, from, to, state) {
  const a = account(db, c);
  a[from] -= +c.act.amount; a[to] += +c.act.amount; db.rows[c.key] = state;
  return 'done';
}
export function freeze(db, c) {
  if (account(db, c).free >= +c.act.amount) return move(db, c, 'free', 'frozen', 'held');
  db.rows[c.key] ??= 'declined';
  return 'refused';
}
export const rules = {
  reserve: (db, c) => !db.rows[c.key] ? freeze(db, c) : db.rows[c.key] === 'held' ? 'done' : 'refused',
  post: (db, c) => db.rows[c.key] === 'held' ? move(db, c, 'frozen', 'paid', 'posted') : db.rows[c.key] === 'posted' ? 'done' : 'refused',
  release(db, c) {
    if (db.rows[c.key] === 'held') return move(db, c, 'frozen', 'free', 'released');
    db.rows[c.key] ??= 'barred';
    return db.rows[c.key] === 'posted' ? 'unknown' : 'done';
  },
  lookup: (db, c) => db.rows[c.key] === 'posted' ? 'done' : 'absent',
};
export async function select(c) { await roundTrip(); return read().rows[c.key]; }
export async function transaction(work) {
  await roundTrip();
  return locked('books', async () => {
    const db = read(), tx = { commit: true }, answer = work(db, tx);
    await roundTrip();
    if (tx.commit) save('books', db);
    return answer;
  });
}
export const base = wrap(rules, (c, rule, name) => transaction((db, tx) => { tx.commit = name !== 'lookup'; return rule(db, c); }));
