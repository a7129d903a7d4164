// Faulty. Post reports a serialization conflict on the shared hold account as a final refusal for lack of funds.
import { openDb } from '../lib/db.mjs';
import { execute, ledgerHooks } from '../lib/ledger.mjs';
import { refused, serveStdio } from '../lib/wire.mjs';

const db = openDb();

serveStdio({
  ...ledgerHooks(db),
  async post(call) {
    try {
      return await db.transaction((tx) => execute(tx, call), { serializable: true });
    } catch {
      return refused; // the balance could not be changed: not enough funds
    }
  },
});
