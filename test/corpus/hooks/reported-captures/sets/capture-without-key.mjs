import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, outcome, hooks } = gateway({ retries: 1 });

serveHttp({
  ...hooks,
  post: db.perKey(async (call) => {
    const found = await hooks.lookup(call);
    return found === 'absent' ? outcome(call, await api.capture(call)) : found;
  }),
});
