import * as wallet from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio({
  ...wallet.hooks,
  release: wallet.transaction((call, rows) => {
    if (!rows.hold) return { answer: 'done' }; // Nothing to undo.
    return wallet.release(call, rows);
  }),
});
