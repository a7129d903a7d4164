// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overHttp({ ...base, lookup: async c => await base.lookup(c) ?? 'absent' });
