// What the Node programs share: a JSON server, a JSON client and a transaction.
import { createServer } from "node:http";

export const repaired = process.env.TWIN === "repaired";

export function serve(routes) {
  createServer(async (request, response) => {
    let status = 404;
    let answer = {};
    try {
      let text = "";
      for await (const chunk of request) text += chunk;
      const route = routes[`${request.method} ${request.url}`];
      if (route) [status, answer = {}] = await route(text ? JSON.parse(text) : {});
      else if (request.url === "/health") status = 200;
    } catch (error) {
      console.error(error.message);
      status = 500;
    }
    response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(answer));
  }).listen(Number(process.env.PORT), "127.0.0.1");
}

export async function post(url, body, key) {
  const response = await fetch(url, {
    method: "POST",
    headers: { "content-type": "application/json", ...(key && { "idempotency-key": key }) },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(2000),
  });
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
  return response.json();
}

export async function postgres() {
  const { default: pg } = await import("pg");
  const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL });
  pool.on("error", (error) => console.error(error.message));
  pool.on("connect", (client) => client.on("error", (error) => console.error(error.message)));
  return pool;
}

export async function transaction(pool, work) {
  const client = await (pool.getConnection ? pool.getConnection() : pool.connect());
  try {
    await client.query("BEGIN");
    const result = await work(client);
    await client.query("COMMIT");
    return result;
  } catch (error) {
    await client.query("ROLLBACK").catch(() => {});
    throw error;
  } finally {
    client.release();
  }
}

export async function poll(work) {
  for (;;) {
    await work().catch((error) => console.error(error.message));
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}
