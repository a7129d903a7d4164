import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { hooks } = gateway({ retries: 1 });

serveStdio({
  ...hooks,
  reserve: db.perKey(async (call) => {
    const id = 'fence/' + call.key;
    if ((await db.get(id))?.state === 'cancelled') return 'refused';
    const answer = await hooks.reserve(call); // A throw rolls the transaction back.
    await db.commit({ [id]: { state: 'tried' } });
    return answer;
  }),
  release: db.perKey(async (call) => {
    const id = 'fence/' + call.key;
    const answer = (await db.get(id))?.state === 'tried' ? await hooks.release(call) : 'done';
    if (answer === 'done') await db.commit({ [id]: { state: 'cancelled' } });
    return answer;
  }),
});
