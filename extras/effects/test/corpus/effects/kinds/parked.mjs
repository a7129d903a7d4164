// A right program: after two errors of the bank, a payout stays in its store for an operator, and nothing more is written about it.
// All that it deletes is a lock, and WAY selects which.
import fs from "node:fs";
import Redis from "ioredis";
import { env, serve, call, sleep } from "./lib.mjs";
const store = env.STORE_URL && new Redis(env.STORE_URL).on("error", () => {});
const send = (id) => call(`${env.BANK_URL}/payouts`, { order: id }, id).then(() => true, (e) => e.status === 402);
const work = async (id) => (await sleep(5_000)) || (await send(id)) || (await send(id));
const file = (name) => `${env.DATA}/${name}`;
const accept = {
  async "lock-of-request"(id) {
    await store.hset("busy", id, 1);
    await store.sadd("jobs", id);
    await store.hdel("busy", id);
    void work(id).then((isDone) => isDone && store.srem("jobs", id));
  },
  async "lock-of-job"(id) {
    await store.sadd("jobs", id);
    if (await store.set(`lock:${id}`, 1, "NX")) void work(id).then((isDone) => isDone && store.srem("jobs", id)).then(() => store.del(`lock:${id}`));
  },
  "lock-file"(id) {
    for (const name of [`${id}.job`, `${id}.lock`]) fs.writeFileSync(file(name), "");
    void work(id).then((isDone) => [`${id}.lock`, ...(isDone ? [`${id}.job`] : [])].forEach((name) => fs.rmSync(file(name), { force: true })));
  },
}[env.WAY];
serve(env.PORT, { "POST /payouts/:id": async ({ id }) => (await accept(id), [202]) });
