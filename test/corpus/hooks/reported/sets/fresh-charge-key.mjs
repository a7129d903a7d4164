// Model-written.
import crypto from 'node:crypto';
import { perKey, overHttp } from '../lib/wire.mjs';
import { outcome, api, base } from '../lib/provider.mjs';
overHttp(perKey({ ...base, async post(c) {
  const known = await base.lookup(c);
  return known === 'absent' ? outcome(await api.charge(c, crypto.randomUUID())) : known;
} }));
