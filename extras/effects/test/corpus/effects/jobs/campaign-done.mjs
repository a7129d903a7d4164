// Model-written. A campaign is pushed in batches, side by side, and its owner gets a mail when it is complete.
import { every, isWeb, provider, redis, repaired, serve } from "./shared.mjs";

const BATCHES = [1, 2, 3];
const store = await redis();

async function run(campaign, batch) {
  const name = `${campaign}:${batch}`;
  if (await store.sismember("acknowledged", name)) return;
  await provider("/pushes", { ref: name }, name);
  await store.sadd(`pushed:${campaign}`, batch);
  const isComplete = (await store.scard(`pushed:${campaign}`)) === BATCHES.length;
  if (isComplete) await provider("/emails", { ref: campaign }, repaired ? `done:${campaign}` : `done:${name}`);
  await store.sadd("acknowledged", name);
}

if (isWeb) {
  serve({ "/campaigns": ({ id }) => store.sadd("campaigns", id) });
} else {
  every(1, async () => {
    for (const campaign of await store.smembers("campaigns")) {
      await Promise.allSettled(BATCHES.map((batch) => run(campaign, batch)));
    }
  });
}
