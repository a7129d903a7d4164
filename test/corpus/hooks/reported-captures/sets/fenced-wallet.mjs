// Own books: row locks, fence and balances in one transaction.
import * as wallet from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio(wallet.hooks);
