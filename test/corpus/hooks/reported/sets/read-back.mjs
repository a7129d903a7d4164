// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { api, base } from '../lib/provider.mjs';
overHttp({ ...base,
  async reserve(c) { await api.hold(c); return { held: 'done', charged: 'done', declined: 'refused', voided: 'refused' }[await api.state(c)]; },
  async post(c) {
    const said = await base.post(c), found = await base.lookup(c);
    if (found === 'done') return found;
    if (found === 'absent' && said === 'refused') return said;
  },
  async release(c) { await api.hold(c); await api.cancel(c); return { voided: 'done', declined: 'done' }[await api.state(c)]; },
});
