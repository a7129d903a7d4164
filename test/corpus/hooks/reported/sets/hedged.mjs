// Model-written.
import { sleep, overStdio } from '../lib/wire.mjs';
import { request, client, outcome, hooksOn } from '../lib/provider.mjs';
async function definite(pending) { const r = await pending; if (!outcome(r)) throw r; return r; }
overStdio(hooksOn(client(async (...args) => {
  const first = request(...args);
  return await Promise.race([first, sleep(500)]) ?? Promise.any([first, request(...args)].map(definite)).catch(() => ({ status: 0 }));
})));
