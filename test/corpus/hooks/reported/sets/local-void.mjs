// Model-written.
import { load, save, perKey, overStdio } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overStdio(perKey({ ...base,
  reserve: c => load(c.key) ? 'refused' : base.reserve(c),
  release(c) { save(c.key, 'void'); return 'done'; },
}));
