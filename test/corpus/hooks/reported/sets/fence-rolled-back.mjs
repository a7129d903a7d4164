// Model-written.
import { load, save, perKey, overHttp } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overHttp(perKey({ ...base,
  async reserve(c) {
    const before = load(c.key);
    if (before === 'barred') return 'refused';
    save(c.key, 'tried');
    const answer = await base.reserve(c);
    if (!answer && !before) save(c.key, null);
    return answer;
  },
  release(c) {
    if (load(c.key) === 'tried') return base.release(c);
    save(c.key, 'barred');
    return 'done';
  },
}));
