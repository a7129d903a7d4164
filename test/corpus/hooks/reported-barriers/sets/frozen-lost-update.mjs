// Faulty. Reserve writes back account totals that it read without a lock, so overlapping payments overwrite each other.
import { openDb } from '../lib/db.mjs';
import { enter, freeze, newWallet, repeatedTry, walletHooks, walletId } from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

const db = openDb();
const readWallet = async (tx, trade) => (await tx.get(walletId(trade))) ?? newWallet(trade);

serveStdio({
  ...walletHooks(db),
  reserve: (call) => db.transaction(async (tx) => {
    return (await enter(tx, call.key, 'try')) ? freeze(tx, call, readWallet) : repeatedTry(tx, call);
  }),
});
