// Model-written.
import fs from 'node:fs';
import crypto from 'node:crypto';
import { file, load, save, syncFolder, overStdio } from '../lib/wire.mjs';
// Pay on invoice: the decision files are the books, with no credit limit.
async function decide(c, step, state) {
  const draft = crypto.randomUUID();
  save(draft, { state, act: c.act });
  await fs.promises.link(file(draft), file(c.key + step)).catch(e => { if (e.code !== 'EEXIST') throw e; });
  fs.unlinkSync(file(draft));
  syncFolder();
  return load(c.key + step).state;
}
overStdio({
  reserve: async c => await decide(c, '.start', 'held') === 'held' && !load(c.key + '.end') ? 'done' : 'refused',
  post: async c => load(c.key + '.start')?.state === 'held' && await decide(c, '.end', 'posted') === 'posted' ? 'done' : 'refused',
  release: async c => await decide(c, '.start', 'barred') === 'barred' || await decide(c, '.end', 'released') === 'released' ? 'done' : 'unknown',
  lookup: c => load(c.key + '.end')?.state === 'posted' ? 'done' : 'absent',
});
