// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { api, base } from '../lib/provider.mjs';
overHttp({ ...base, async post(c) {
  const state = await api.state(c);
  if (state === 'held') return base.post(c);
  if (['charged', 'voided', 'declined'].includes(state)) return 'done';
} });
