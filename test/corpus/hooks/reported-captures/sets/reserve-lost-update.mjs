import * as db from '../lib/db.mjs';
import * as wallet from '../lib/wallet.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp({
  ...wallet.hooks,
  reserve: db.perKey(wallet.execute(wallet.reserve)),
});
