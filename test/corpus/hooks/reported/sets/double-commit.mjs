// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { move, select, transaction, base } from '../lib/wallet.mjs';
overHttp({ ...base, post: async c => await select(c) === 'held' ? transaction(db => move(db, c, 'frozen', 'paid', 'posted')) : base.post(c) });
