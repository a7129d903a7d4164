import * as wallet from '../lib/wallet.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp({
  ...wallet.hooks,
  release: wallet.transaction((call, rows) => {
    if (rows.hold?.state !== 'held') return wallet.release(call, rows);
    return { answer: 'done', writes: { [wallet.holdId(call.key)]: { ...rows.hold, state: 'released' } } };
  }),
});
