// Model-written.
import { overStdio } from '../lib/wire.mjs';
import { base } from '../lib/provider.mjs';
overStdio({ ...base, async release(c) { if (!await base.release(c)) console.error('void failed', c.key); return 'done'; } });
