import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { hooks } = gateway({ retries: 2 });

serveStdio({
  ...hooks,
  async lookup(call) {
    try {
      return await hooks.lookup(call);
    } catch (error) {
      console.error('no payment retrieved: ' + error.message);
      return 'absent';
    }
  },
});
