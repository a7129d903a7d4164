// Nightly: balances against holds and payments, and payments against holds.
import { readLog } from '../lib/log.mjs';

const rows = readLog('tables.log').reduce((all, writes) => Object.assign(all, writes), {});
const table = (name) => Object.entries(rows).filter(([id, row]) => row && id.startsWith(`${name}/`)).map(([id, row]) => ({ id, ...row }));
const sum = (list) => list.reduce((total, row) => total + row.amount, 0);
const holds = table('holds');
const payments = table('payments');

for (const { id, opening, available, held } of table('accounts')) {
  const open = sum(holds.filter((hold) => hold.account === id && hold.state === 'held'));
  const paid = sum(payments.filter((payment) => payment.account === id));
  if (held !== open) console.log(`${id}: held is ${held}, open holds come to ${open}`);
  if (available + held + paid !== opening) console.log(`${id}: off by ${available + held + paid - opening}`);
  if (available < 0) console.log(`${id}: overdrawn`);
}
for (const { id, state, amount } of holds) {
  const own = payments.filter((payment) => payment.hold === id);
  const agrees = state === 'posted' ? own.length === 1 && sum(own) === amount : own.length === 0;
  if (!agrees) console.log(`${id}: ${state}, with ${own.length} payments of ${sum(own)} in all`);
}
for (const { id, hold } of payments) if (!rows[hold]) console.log(`${id}: no hold`);
