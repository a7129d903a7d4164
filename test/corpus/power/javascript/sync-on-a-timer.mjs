// Model-written. An append-only file, which a timer syncs five times a second.
import { openLog, serve } from './hooks.mjs';

const { file, states } = await openLog('orders.aof');
let isDirty = false;
setInterval(async () => {
  if (!isDirty) return;
  isDirty = false;
  await file.datasync();
}, 200);

serve({
  get: (key) => states.get(key),
  async put(key, state) {
    await file.write(`${JSON.stringify({ key, state })}\n`);
    isDirty = true;
    states.set(key, state);
  },
});
