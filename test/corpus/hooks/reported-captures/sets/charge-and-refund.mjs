// Provider: immediate charge, undone by refund.
import { gateway } from '../lib/gateway.mjs';
import { serveHttp } from '../lib/wire.mjs';

const { api, outcome, hooks } = gateway({ retries: 1 });

const once = (send, prefix) => async (call) => {
  const found = await hooks.lookup(call);
  return found === 'absent' ? outcome(call, await send(call, prefix + call.key)) : found;
};

serveHttp({
  post: once(api.sale, 'sale-'),
  reverse: once(api.refund, 'refund-'),
  lookup: hooks.lookup,
});
