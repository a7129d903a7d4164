// Model-written.
import crypto from 'node:crypto';
import { load, save, perKey, overStdio } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
const stored = c => ({ ...c, hold: load(c.key, {}).hold });
overStdio(perKey({ ...base,
  async reserve(c) {
    const row = load(c.key, {});
    if (row.answer) return row.answer;
    const hold = crypto.createHash('md5').update(JSON.stringify({ ...c, at: Date.now() })).digest('hex');
    save(c.key, { hold });
    const answer = await base.reserve({ ...c, hold });
    save(c.key, { hold, answer });
    return answer;
  },
  post: c => base.post(stored(c)),
  release(c) { save(c.key, { ...load(c.key), answer: 'refused' }); return base.release(stored(c)); },
}));
