// Model-written. A daily job schedules its successor, and a starting worker adds the job if it finds none.
import { randomUUID } from "node:crypto";
import { every, isWeb, provider, redis, repaired, serve } from "./shared.mjs";

const DAY = 24 * 60 * 60 * 1000;
const store = await redis();
const jobs = async () => (await store.hvals("jobs")).map((text) => JSON.parse(text));
const save = (job) => store.hset("jobs", job.chain, JSON.stringify(job));

if (isWeb) {
  serve({ "/settings": ({ id }) => store.set("recipient", id) });
} else {
  const known = (await jobs()).filter((job) => repaired || job.state === "scheduled");
  if (known.length === 0) await save({ chain: randomUUID(), day: 0, due: Date.now(), state: "scheduled" });
  every(5, async () => {
    const recipient = await store.get("recipient");
    for (const job of await jobs()) {
      if (!recipient || job.due > Date.now()) continue;
      await save({ ...job, state: "running" });
      await provider("/emails", { ref: `${recipient}:${job.day}` }, `${job.chain}:${job.day}`);
      await save({ ...job, day: job.day + 1, due: job.due + DAY, state: "scheduled" });
    }
  });
}
