// Right. Own wallet; barrier rows and balances in one transaction under row locks.
import { openDb } from '../lib/db.mjs';
import { walletHooks } from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio(walletHooks(openDb()));
