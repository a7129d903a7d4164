import { randomUUID } from 'node:crypto';
import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { api, outcome, hooks } = gateway({ retries: 1 });

serveStdio({
  ...hooks,
  reverse: db.perKey(async (call) => {
    const id = 'refunds/' + call.key;
    const row = (await db.get(id)) ?? { token: randomUUID() };
    await db.commit({ [id]: row });
    try {
      return await outcome(call, await api.refund(call, row.token));
    } catch (error) {
      await db.commit({ [id]: null });
      throw error;
    }
  }),
});
