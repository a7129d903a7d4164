import * as db from '../lib/db.mjs';
import * as wallet from '../lib/wallet.mjs';
import { serveStdio } from '../lib/wire.mjs';

serveStdio({
  ...wallet.hooks,
  release: wallet.withLocks(async (call) => {
    const { answer, writes } = wallet.release(call, await wallet.load(call));
    if (!writes) return answer;
    const id = wallet.holdId(call.key);
    const { [id]: branch, ...money } = writes;
    await db.commit(money);
    // The framework updates its record once the business method has returned.
    await db.commit({ [id]: { ...(await db.get(id)), ...branch } });
    return answer;
  }),
});
