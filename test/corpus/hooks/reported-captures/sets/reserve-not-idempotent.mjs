import * as wallet from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio({
  ...wallet.hooks,
  reserve: wallet.transaction((call, { hold, account }) => {
    if (hold && hold.state !== 'held') return { answer: 'refused' }; // The branch has ended.
    return wallet.reserve(call, { account });
  }),
});
