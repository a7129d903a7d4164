import * as db from '../lib/db.mjs';
import { gateway, ok } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, hooks } = gateway({ retries: 2 });

serveHttp({
  ...hooks,
  async post(call) {
    const reply = await api.capture(call, call.key);
    if (ok(reply)) return ['done', reply.text];
    await db.commit({ ['notes/' + call.key]: { text: 'capture answered ' + reply.status } });
    return 'done';
  },
});
