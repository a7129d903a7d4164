// Hooks that start a sync before each answer, and do not wait for it.
import { openLog, serve } from '../../../../corpus/power/javascript/hooks.mjs';

const { file, states } = await openLog('books');

serve({
  get: (key) => states.get(key),
  async put(key, state) {
    await file.write(`${JSON.stringify({ key, state })}\n`);
    void file.datasync();
    states.set(key, state);
  },
});
