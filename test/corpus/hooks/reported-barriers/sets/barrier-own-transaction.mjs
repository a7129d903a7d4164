// Faulty. The barrier is committed apart from the business change, so a crash or another call can come between the two.
import { openDb } from '../lib/db.mjs';
import { cancel, confirm, enter, freeze, repeatedTry, walletHooks } from '../lib/wallet.mjs';
import { done, serveStdio } from '../lib/wire.mjs';

const db = openDb();

// The barrier is middleware, in front of the business transaction.
const guarded = (step, business, repeat) => async (call) => {
  const admitted = await db.transaction(async (tx) => {
    const neverTried = step === 'cancel' && (await enter(tx, call.key, 'try', step));
    return (await enter(tx, call.key, step)) && !neverTried;
  });
  if (admitted) return db.transaction((tx) => business(tx, call));
  return repeat ? repeat(db, call) : done();
};

serveStdio({
  ...walletHooks(db),
  reserve: guarded('try', freeze, repeatedTry),
  post: guarded('confirm', confirm),
  release: guarded('cancel', cancel),
});
