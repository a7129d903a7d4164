// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overHttp({ ...base, post: c => base.post({ ...c, act: { ...c.act, amount: Math.round(c.act.amount / 100) } }) });
