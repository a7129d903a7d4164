// Model-written. A log of events, which is synced whenever money is held or moved.
import { openLog, serve } from './hooks.mjs';

const { file, states } = await openLog('events.ndjson');

serve({
  get: (key) => states.get(key),
  async put(key, state) {
    await file.write(`${JSON.stringify({ key, state })}\n`);
    if (state !== 'void') await file.datasync();
    states.set(key, state);
  },
});
