import * as wallet from '../lib/wallet.mjs';
import { serveHttp } from '../lib/wire.mjs';

serveHttp({
  ...wallet.hooks,
  release: wallet.transaction((call, { hold, account }) => {
    if (!hold?.amount || hold.state === 'posted') return wallet.release(call, { hold, account });
    const writes = { [wallet.holdId(call.key)]: { ...hold, state: 'released' } };
    if (account.held >= hold.amount) {
      writes[hold.account] = { ...account, held: account.held - hold.amount, available: account.available + hold.amount };
    }
    return { answer: 'done', writes };
  }),
});
