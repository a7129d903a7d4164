// Model-written. A queue hides a backup job for one minute, and hands it out again if it has not ended by then.
import { every, isWeb, provider, redis, repaired, report, serve } from "./shared.mjs";

const store = await redis();
const running = new Set();

async function run(id) {
  await provider("/exports", { ref: id }, `export:${id}`);
  await provider("/emails", { ref: id }, repaired ? id : undefined);
  await store.zadd("backups", "+inf", id);
}

if (isWeb) {
  serve({ "/backups": ({ id }) => store.zadd("backups", "NX", 0, id) });
} else {
  every(1, async () => {
    for (const id of await store.zrangebyscore("backups", 0, Date.now())) {
      await store.zadd("backups", "GT", Date.now() + 60_000, id);
      if (repaired && running.has(id)) continue;
      running.add(id);
      run(id).catch(report).finally(() => running.delete(id));
    }
  });
}
