// Model-written. Two instances of one worker poll the same table of notifications every five seconds.
import { every, isWeb, postgres, provider, repaired, serve } from "./shared.mjs";

const sql = await postgres(`create table if not exists jobs (
  id text primary key, done boolean default false, held_until bigint default 0)`);

function dueJobs() {
  if (!repaired) return sql("select id from jobs where not done order by id");
  const claim = "update jobs set held_until = $1::bigint + 30000 where not done and held_until < $1 returning id";
  return sql(claim, Date.now());
}

if (isWeb) {
  serve({ "/notifications": ({ id }) => sql("insert into jobs values ($1) on conflict do nothing", id) });
} else {
  every(5, async () => {
    for (const { id } of await dueJobs()) {
      await provider("/emails", { ref: id }, repaired ? id : undefined);
      await sql("update jobs set done = true where id = $1", id);
    }
  });
}
