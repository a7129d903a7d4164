import * as db from '../lib/db.mjs';
import * as wallet from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio({
  ...wallet.hooks,
  release: db.perKey(wallet.execute(wallet.release)),
});
