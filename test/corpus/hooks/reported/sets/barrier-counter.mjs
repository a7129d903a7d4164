// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { move, rules, transaction, base } from '../lib/wallet.mjs';
let serial = 0;
overHttp({ ...base, release: c => transaction(db => {
  if (!['held', 'released'].includes(db.rows[c.key])) return rules.release(db, c);
  const barrier = `${c.key}/cancel/${++serial}`;
  if (db.rows[barrier]) return 'done';
  db.rows[barrier] = 'passed';
  return move(db, c, 'frozen', 'free', 'released');
}) });
