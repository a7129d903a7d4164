// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { move, rules, transaction, base } from '../lib/wallet.mjs';
overHttp({ ...base, release: c => transaction(db =>
  ['released', 'posted'].includes(db.rows[c.key]) ? rules.release(db, c) : move(db, c, 'frozen', 'free', 'released')) });
