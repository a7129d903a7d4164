// Model-written. Writes wait 10 ms for company, and share one sync.
import { setTimeout as sleep } from 'node:timers/promises';
import { openLog, serve } from './hooks.mjs';

const { file, states } = await openLog('commits.log');
let waiting = [];
let isCommitting = false;

async function commit() {
  isCommitting = true;
  while (waiting.length > 0) {
    await sleep(10);
    const batch = waiting;
    waiting = [];
    await file.write(batch.map(({ key, state }) => `${JSON.stringify({ key, state })}\n`).join(''));
    await file.datasync();
    for (const { key, state, resolve } of batch) {
      states.set(key, state);
      resolve();
    }
  }
  isCommitting = false;
}

serve({
  get: (key) => states.get(key),
  put: (key, state) =>
    new Promise((resolve) => {
      waiting.push({ key, state, resolve });
      if (!isCommitting) commit();
    }),
});
