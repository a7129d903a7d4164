// Faulty. Release gives the amount back to the wallet even when reserve took nothing.
import { recordOf } from '../lib/books.mjs';
import { openDb } from '../lib/db.mjs';
import { enter, move, walletHooks } from '../lib/wallet.mjs';
import { done, serveHttp } from '../lib/wire.mjs';

const db = openDb();

serveHttp({
  ...walletHooks(db),
  release: (call) => db.transaction(async (tx) => {
    await enter(tx, call.key, 'try', 'cancel');
    if (!(await enter(tx, call.key, 'cancel'))) return done();
    await move(tx, recordOf(call), 'frozen', 'available');
    const trade = await tx.get(`trade/${call.key}`);
    if (trade) await tx.put(`trade/${call.key}`, { ...trade, state: 'cancelled' });
    return done();
  }),
});
