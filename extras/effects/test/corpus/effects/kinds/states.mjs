// A notice of a failed attempt overwrites an order that is paid. "ship" is accepted, and its timer does only half of the job.
import { env, serve, every, postgres } from "./lib.mjs";
const db = await postgres(env.STORE_URL);
const set = (state) => async ({ id }) => (await db(`insert into orders values ('${id}', '${state}', 'Ada') on conflict (id) do update set state = excluded.state`), [200]);
serve(env.PORT, { "POST /paid/:id": set("paid"), "POST /failed/:id": set("failed"), "POST /ship/:id": async (order) => (await set("queued")(order), [202]) });
every(30_000, () => db("update orders set state = 'running' where state = 'queued'"));
