// A payout is accepted, and waits at the store of STORE_URL. After two errors of the bank it is removed. The twin first puts it somewhere else.
import { FIXED, env, serve, call, every, sleep } from "./lib.mjs";
import { sqlAt } from "./sql.mjs";
const url = env.STORE_URL;
const send = (id) => call(`${env.BANK_URL}/payouts`, { order: id }, id).then(() => true, (e) => e.status === 402);
const work = async (id, keep) => (await sleep(5_000)) || (await send(id)) || (await send(id)) || (FIXED && keep());
async function sql() {
  const db = await sqlAt(url);
  every(30_000, async () => {
    for (const { id } of await db("select id from jobs")) {
      await db(`update jobs set state = 'running' where id = '${id}'`);
      await work(id, () => db(`insert into dead values ('${id}')`));
      await db(`delete from jobs where id = '${id}'`);
    }
  });
  return (id) => db(`insert into jobs values ('${id}', 'queued')`);
}
async function redis() {
  const client = new (await import("ioredis")).default(url).on("error", () => {});
  every(30_000, async () => {
    const id = await client.lmove("jobs", "running", "RIGHT", "LEFT");
    if (id === null) return;
    await work(id, () => client.lpush("dead", id));
    await client.lrem("running", 1, id);
  });
  return (id) => client.lpush("jobs", id);
}
async function amqp() {
  const channel = await (await (await import("amqplib")).connect(url)).createConfirmChannel();
  await channel.assertQueue("dead");
  await channel.assertQueue("jobs", env.DEAD_LETTERS ? { deadLetterExchange: "", deadLetterRoutingKey: "dead" } : {});
  const put = (queue, id) => (channel.sendToQueue(queue, Buffer.from(id)), channel.waitForConfirms());
  await channel.consume("jobs", (message) => work(String(message.content), () => put("dead", message.content)).then(() => channel.ack(message)));
  return (id) => put("jobs", id);
}
async function nats() {
  const [{ jetstream, jetstreamManager }, { connect }] = await Promise.all([import("@nats-io/jetstream"), import("@nats-io/transport-node")]);
  const connection = await connect({ servers: url }), client = jetstream(connection), manager = await jetstreamManager(connection);
  for (const name of ["jobs", "dead"]) await manager.streams.add({ name, subjects: [name], retention: "workqueue" });
  await manager.consumers.add("jobs", { durable_name: "jobs", ack_policy: "explicit" });
  const callback = (message) => void work(message.string(), () => client.publish("dead", message.string())).then(() => message.ack());
  await (await client.consumers.get("jobs", "jobs")).consume({ callback });
  return (id) => client.publish("jobs", id);
}
const enqueue = await ({ redis, amqp, nats }[url.split(":")[0]] ?? sql)();
serve(env.PORT, { "POST /payouts/:id": async ({ id }) => (await enqueue(id), [202]) });
