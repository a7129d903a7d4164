// Faulty. The refund is cut down to whole currency units.
import { connect, plainHooks } from '../lib/provider.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { hooks, sale, reverse } = plainHooks(connect({ retries: 1 }));

serveStdio({
  post: sale,
  lookup: hooks.lookup,
  reverse(call) {
    const price = (call.act.amount / 100).toFixed(2);
    return reverse({ ...call, act: { ...call.act, amount: parseInt(price, 10) * 100 } });
  },
});
