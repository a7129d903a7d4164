// node ops/reconcile.mjs wallet|stock|ledger prints a line for each total that differs from its records.
import { OPENING, total } from '../lib/books.mjs';
import { snapshot } from '../lib/db.mjs';
import { accountsOf, opening } from '../lib/ledger.mjs';
import { walletId } from '../lib/wallet.mjs';

const { table } = snapshot();
function compare(what, stored, computed) {
  if (stored !== computed) console.log(`${JSON.stringify(what)} is ${stored}; the records give ${computed}`);
}

const checks = {
  wallet() {
    for (const wallet of table('wallet')) {
      const id = walletId(wallet);
      const trades = table('trade').filter((trade) => walletId(trade) === id);
      const [frozen, spent] = [total(trades, 'frozen'), total(trades, 'confirmed')];
      compare(`${id} frozen`, wallet.frozen, frozen);
      compare(`${id} spent`, wallet.spent, spent);
      compare(`${id} available`, wallet.available, OPENING - frozen - spent);
    }
  },
  stock() {
    for (const pool of table('pool')) {
      const rows = table('reservation').filter((row) => row.currency === pool.currency);
      compare(`${pool.currency} reserved`, pool.reserved, total(rows, 'reserved'));
      compare(`${pool.currency} on hand`, pool.onHand, OPENING - total(rows, 'issued'));
    }
  },
  ledger() {
    for (const { name, balance } of table('account')) {
      const side = (column) => table('entry').reduce((sum, entry) => sum + (entry[column] === name ? entry.amount : 0), 0);
      compare(name, balance, opening(name) + side('credit') - side('debit'));
      for (const [role, state] of [['hold', 'pending'], ['merchant', 'posted']]) {
        const transfers = table('transfer').filter((transfer) => accountsOf(transfer)[role] === name);
        if (name.startsWith(`${role}:`)) compare(`${name} ${state}`, balance, total(transfers, state));
      }
    }
  },
};
checks[process.argv[2]]();
