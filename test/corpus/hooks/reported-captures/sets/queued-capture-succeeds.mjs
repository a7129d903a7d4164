import * as db from '../lib/db.mjs';
import { gateway } from '../lib/gateway.mjs';
import { serveStdio } from '../lib/wire.mjs';

const { hooks } = gateway({ retries: 0 });

const QUEUE = 'queues/capture';
const changeQueue = (change) => db.locked(QUEUE, async () => db.commit({ [QUEUE]: change((await db.get(QUEUE)) ?? {}) }));

async function work() {
  for (const call of Object.values((await db.get(QUEUE)) ?? {})) {
    const answer = await hooks.post(call).catch(() => 'unknown');
    if (answer !== 'unknown') await changeQueue(({ [call.key]: finished, ...rest }) => rest);
  }
  setTimeout(work, 200).unref();
}
work();

serveStdio({
  ...hooks,
  async post(call) {
    await changeQueue((queue) => ({ ...queue, [call.key]: call }));
    return 'done';
  },
});
