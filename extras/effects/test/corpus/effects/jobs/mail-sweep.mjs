// Model-written. A timer adds a job whenever mail is waiting, and each job sends all waiting mail.
import { every, isWeb, postgres, provider, repaired, report, serve } from "./shared.mjs";

const sql = await postgres(`
  create table if not exists mails (id text primary key, sent boolean default false);
  create table if not exists jobs (id serial primary key)`);
const running = new Set();

async function run(job) {
  for (const mail of await sql("select id from mails where not sent order by id")) {
    await provider("/emails", { ref: mail.id }, repaired ? mail.id : `${job}:${mail.id}`);
    await sql("update mails set sent = true where id = $1", mail.id);
  }
  await sql("delete from jobs where id = $1", job);
}

if (isWeb) {
  serve({ "/mails": ({ id }) => sql("insert into mails values ($1) on conflict do nothing", id) });
} else {
  every(5, async () => {
    await sql("insert into jobs select nextval('jobs_id_seq') from mails where not sent limit 1");
    for (const { id } of await sql("select id from jobs order by id")) {
      if (running.has(id) || (repaired && running.size > 0)) continue;
      running.add(id);
      run(id).catch(report).finally(() => running.delete(id));
    }
  });
}
