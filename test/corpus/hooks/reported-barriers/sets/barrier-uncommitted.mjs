// Faulty. A release with nothing to undo returns before the commit, so its barrier is lost and a late reserve goes through.
import { openDb } from '../lib/db.mjs';
import { cancel, enter, walletHooks } from '../lib/wallet.mjs';
import { done, serveHttp } from '../lib/wire.mjs';

const db = openDb();

serveHttp({
  ...walletHooks(db),
  release: (call) => db.transaction(async (tx) => {
    const neverTried = await enter(tx, call.key, 'try', 'cancel');
    const first = await enter(tx, call.key, 'cancel');
    if (first && !neverTried) return cancel(tx, call);
    tx.rollback(); // the connection goes back to the pool
    return done();
  }),
});
