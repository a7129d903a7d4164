// Model-written.
import { overHttp } from '../lib/wire.mjs';
import { api, base } from '../lib/provider.mjs';
overHttp({ ...base, async post(c) { if ((await api.charge(c)).status) return 'done'; } });
