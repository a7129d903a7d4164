// Own books: versioned rows, retry on conflict.
import { setTimeout as sleep } from 'node:timers/promises';
import * as db from '../lib/db.mjs';
import * as wallet from '../lib/wallet.mjs';
import { serveHttp } from '../lib/wire.mjs';

const optimistic = (rule) => async (call) => {
  for (let attempt = 1; ; attempt++) {
    const rows = await wallet.load(call);
    const { answer, writes } = rule(call, rows);
    if (!writes) return answer;
    const versions = {
      [wallet.holdId(call.key)]: rows.hold?.version ?? 0,
      [wallet.accountId(call.act)]: rows.account.version ?? 0,
    };
    for (const [id, row] of Object.entries(writes)) row.version = (versions[id] ?? 0) + 1;
    if (await db.commit(writes, versions)) return answer;
    await sleep(Math.random() * Math.min(100, 2 ** attempt));
  }
};

serveHttp({
  reserve: optimistic(wallet.reserve),
  post: optimistic(wallet.post),
  release: optimistic(wallet.release),
  lookup: wallet.lookup,
});
