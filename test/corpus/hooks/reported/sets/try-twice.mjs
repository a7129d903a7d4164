// Model-written.
import { overStdio } from '../lib/wire.mjs';
import { freeze, rules, transaction, base } from '../lib/wallet.mjs';
overStdio({ ...base, reserve: c => transaction(db => db.rows[c.key] === 'held' ? freeze(db, c) : rules.reserve(db, c)) });
