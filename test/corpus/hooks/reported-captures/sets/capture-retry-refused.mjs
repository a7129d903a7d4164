import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, hooks } = gateway({ retries: 2 });

serveHttp({
  ...hooks,
  post: db.perKey(async (call) => {
    const id = 'captures/' + call.key;
    const known = await db.get(id);
    if (known) return ['done', known.charge];
    const reply = await api.capture(call, call.key);
    if (reply.status !== 201) return 'refused';
    await db.commit({ [id]: { charge: reply.text } });
    return ['done', reply.text];
  }),
});
