// Model-written.
import { wrap, overHttp } from '../lib/wire.mjs';
import { base } from '../lib/wallet.mjs';
const busy = new Set();
overHttp(wrap(base, async (c, hook) => {
  if (busy.has(c.key)) return 'not-now';
  busy.add(c.key);
  try { return await hook(c); } finally { busy.delete(c.key); }
}));
