import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, hooks } = gateway({ retries: 0 });

serveHttp({
  ...hooks,
  reserve: db.perKey(async (call) => ((await db.get('cancelled/' + call.key)) ? 'refused' : hooks.reserve(call))),
  release: db.perKey(async ({ key }) => {
    await db.commit({ ['cancelled/' + key]: { at: Date.now() } });
    const { status } = await api.cancel(key);
    return [200, 404, 410].includes(status) ? 'done' : 'unknown';
  }),
});
