// Model-written.
import { load, save, perKey, overStdio } from '../lib/wire.mjs';
import { select, base } from '../lib/wallet.mjs';
overStdio(perKey({ ...base, async post(c) {
  if (load(c.key)) return 'done';
  if (await select(c) === 'held') save(c.key, 'confirm');
  return base.post(c);
} }));
