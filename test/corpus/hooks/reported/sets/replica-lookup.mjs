// Model-written.
import { roundTrip, overStdio } from '../lib/wire.mjs';
import { read, rules, base } from '../lib/wallet.mjs';
let replica = read();
setInterval(() => { replica = read(); }, 250).unref();
overStdio({ ...base, async lookup(c) { await roundTrip(); return rules.lookup(replica, c); } });
