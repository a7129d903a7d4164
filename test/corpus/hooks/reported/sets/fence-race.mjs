// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { freeze, rules, select, transaction, base } from '../lib/wallet.mjs';
overHttp({ ...base, async reserve(c) {
  if (await select(c) === 'barred') return 'refused';
  return transaction(db => db.rows[c.key] === 'barred' ? freeze(db, c) : rules.reserve(db, c));
} });
