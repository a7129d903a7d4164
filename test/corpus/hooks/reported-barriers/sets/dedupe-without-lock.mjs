// Faulty. The duplicate check takes no lock and the provider gets no idempotency key, so overlapping copies both charge.
import { randomUUID } from 'node:crypto';
import { connect, plainHooks } from '../lib/provider.mjs';
import { absent, serveHttp } from '../lib/wire.mjs';

const { hooks, sale } = plainHooks(connect());

serveHttp({
  lookup: hooks.lookup,
  async post(call) {
    const earlier = await hooks.lookup(call);
    // No key of the order is passed on, only the random one that client libraries fill in.
    return earlier === absent ? sale(call, randomUUID()) : earlier;
  },
});
