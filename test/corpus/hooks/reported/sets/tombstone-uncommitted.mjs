// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { rules, transaction, base } from '../lib/wallet.mjs';
overHttp({ ...base, release: c => transaction((db, tx) => { tx.commit = c.key in db.rows; return rules.release(db, c); }) });
