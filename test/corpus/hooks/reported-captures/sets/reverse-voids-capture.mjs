import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, hooks } = gateway({ retries: 1 });

serveHttp({
  ...hooks,
  async reverse({ parentKey }) {
    const { status } = await api.cancel(parentKey);
    return [200, 409, 410].includes(status) ? 'done' : 'refused'; // 409 and 410: closed already.
  },
});
