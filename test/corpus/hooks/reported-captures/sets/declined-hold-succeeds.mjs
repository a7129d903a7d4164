import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { api, hooks } = gateway({ retries: 1 });

serveStdio({
  ...hooks,
  async reserve(call) {
    const reply = await api.authorize(call);
    await db.commit({ ['authorizations/' + call.key]: reply });
    return ['done', call.key];
  },
});
