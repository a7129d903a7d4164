import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { hooks } = gateway({ retries: 0 });

serveStdio({
  ...hooks,
  post(call) {
    const total = (call.act.amount / 100).toFixed(2); // As the order screen has it.
    return hooks.post({ ...call, act: { ...call.act, amount: parseInt(total, 10) * 100 } });
  },
});
