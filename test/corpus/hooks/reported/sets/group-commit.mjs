// Model-written.
import { save, wrap, overHttp } from '../lib/wire.mjs';
import { read, rules } from '../lib/wallet.mjs';
const queue = [];
function flush() {
  const db = read(), batch = queue.splice(0), answers = batch.map(j => j.rule(db, j.c));
  save('books', db);
  batch.forEach((j, i) => j.resolve(answers[i]));
}
overHttp(wrap(rules, (c, rule) => new Promise(resolve => { if (queue.push({ c, rule, resolve }) === 1) setTimeout(flush, 50); })));
