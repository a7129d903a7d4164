// Model-written. What the Node.js programs of this folder have in common.
import { createServer } from "node:http";

export const repaired = process.env.REPAIRED === "1";
export const isWeb = process.argv[2] === "web";

/** Says whether the provider accepted the request, and throws when a later attempt may succeed. */
export async function provider(path, body, key) {
  const response = await fetch(process.env.PROVIDER_URL + path, {
    method: "POST",
    headers: { "content-type": "application/json", ...(key ? { "idempotency-key": key } : {}) },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(120_000),
  });
  await response.text();
  const isTemporary = response.status >= 500 || [408, 409, 429].includes(response.status);
  if (isTemporary) throw new Error(`${path} answered ${response.status}`);
  return response.ok;
}

export function serve(routes) {
  createServer(async (request, response) => {
    try {
      let text = "";
      for await (const chunk of request) text += chunk;
      if (request.url !== "/health") await routes[request.url](JSON.parse(text));
      response.writeHead(200, { "content-type": "application/json" }).end("{}");
    } catch (error) {
      console.error(error.message);
      response.writeHead(500).end();
    }
  }).listen(Number(process.env.PORT), "127.0.0.1");
}

export const report = (error) => console.error(error.message);

/** Runs the task now, and again that many seconds after each run has ended. */
export async function every(seconds, task) {
  for (;;) {
    await task().catch(report);
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  }
}

export async function postgres(schema) {
  const { default: pg } = await import("pg");
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
  pool.on("error", report);
  await pool.query(`select pg_advisory_xact_lock(1); ${schema}`);
  return async (text, ...values) => (await pool.query(text, values)).rows;
}

export async function redis() {
  const { default: Redis } = await import("ioredis");
  return new Redis(process.env.REDIS_URL).on("error", report);
}
