import * as db from '../lib/db.mjs';
import * as wallet from '../lib/wallet.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp({
  ...wallet.hooks,
  release: wallet.withLocks(async (call) => {
    const fence = await db.getOne(wallet.holdId(call.key));
    if (fence?.state === 'released') return 'done';
    return wallet.execute(wallet.release)(call);
  }),
});
