// Model-written.
import { load, save, perKey, overHttp } from '../lib/wire.mjs';
import { voidHold, api, base } from '../lib/provider.mjs';
overHttp(perKey({ ...base, async release(c) {
  if (load(c.key)) return 'done';
  const status = await voidHold(api, c);
  if (status === 200 || status === 410 && ['void', 'declined'].includes(await api.state(c))) { save(c.key, 'released'); return 'done'; }
} }));
