// Model-written.
import fs from 'node:fs';
import { roundTrip, file, wrap, overHttp } from '../lib/wire.mjs';
import { empty, rules } from '../lib/wallet.mjs';
fs.appendFileSync(file('log'), '\n'); // closes a torn last entry
overHttp(wrap(rules, async (c, rule, name) => {
  await roundTrip();
  const db = empty();
  for (const line of fs.readFileSync(file('log'), 'utf8').split('\n')) {
    let event;
    try { event = JSON.parse(line); } catch { continue; }
    rules[event.name](db, event.c);
  }
  if (name !== 'lookup') fs.appendFileSync(file('log'), JSON.stringify({ name, c }) + '\n', { flush: true });
  return rule(db, c);
}));
