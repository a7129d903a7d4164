// A control panel that runs a task on a server, in three tries, and alerts the team if all of them fail.
import { poll, post, postgres, repaired, serve, transaction } from "./web.mjs";

const TRIES = 3;
const pool = await postgres();
await pool.query("CREATE TABLE IF NOT EXISTS runs (id text PRIMARY KEY, tries int DEFAULT 0, status text DEFAULT 'queued')");
await pool.query("CREATE TABLE IF NOT EXISTS alerts (id serial PRIMARY KEY, run text, sent boolean DEFAULT false)");

const alert = (db, run) => db.query("INSERT INTO alerts (run) VALUES ($1)", [run.id]);

async function handle(db, run) {
  try {
    await post(`${process.env.SERVER_URL}/exec`, { run: run.id }, run.id);
  } catch (error) {
    if (!repaired && run.tries + 1 >= TRIES) await alert(db, run);
    throw error;
  }
}

poll(() =>
  transaction(pool, async (db) => {
    const [run] = (await db.query("SELECT * FROM runs WHERE status = 'queued' LIMIT 1 FOR UPDATE SKIP LOCKED")).rows;
    if (!run) return;
    const status = await handle(db, run).then(
      () => "done",
      () => (run.tries + 1 >= TRIES ? "failed" : "queued"),
    );
    if (status === "failed") await alert(db, run);
    await db.query("UPDATE runs SET tries = tries + 1, status = $2 WHERE id = $1", [run.id, status]);
  }),
);

poll(async () => {
  for (const { id, run } of (await pool.query("SELECT * FROM alerts WHERE NOT sent ORDER BY id")).rows) {
    await post(`${process.env.CHAT_URL}/messages`, { run, text: "The task failed." }, `alert-${id}`);
    await pool.query("UPDATE alerts SET sent = true WHERE id = $1", [id]);
  }
});

serve({
  "POST /runs": async ({ run }) => {
    await pool.query("INSERT INTO runs (id) VALUES ($1) ON CONFLICT DO NOTHING", [run]);
    return [202];
  },
});
