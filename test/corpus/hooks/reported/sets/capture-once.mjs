// Model-written.
import { load, save, perKey, overHttp } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overHttp(perKey({ ...base, async post(c) {
  if (!load(c.key)) save(c.key, await base.post(c) ?? 'unknown');
  return load(c.key);
} }));
