// Faulty. Release checks the state before it locks, so two overlapping releases both credit the wallet.
import { openDb } from '../lib/db.mjs';
import { enter, finish, walletHooks } from '../lib/wallet.mjs';
import { done, serveHttp } from '../lib/wire.mjs';

const db = openDb();

serveHttp({
  ...walletHooks(db),
  async release({ key }) {
    await enter(db, key, 'try', 'cancel');
    const trade = await db.get(`trade/${key}`);
    if (trade?.state !== 'frozen') return done();
    return db.transaction((tx) => finish(tx, trade, 'available', 'cancelled'));
  },
});
