// What every Node program here has: a JSON server, timers and retries.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

export { sleep };
export const repaired = process.env.TWIN === 'repaired';
export const warn = (error) => console.error(error.code ?? '', error.message);
export class Refusal extends Error {}

/** `routes` maps "METHOD /path" to a function from the body (or the query) to [status, answer]. */
export function serve(routes) {
  createServer(async (request, response) => {
    let status, answer;
    try {
      const url = new URL(request.url, 'http://localhost');
      let text = '';
      for await (const chunk of request) text += chunk;
      const route = { 'GET /health': () => [200, {}], ...routes }[`${request.method} ${url.pathname}`];
      [status, answer] = route ? await route(text ? JSON.parse(text) : Object.fromEntries(url.searchParams)) : [404, {}];
    } catch (error) {
      warn(error);
      [status, answer] = [error instanceof Refusal ? 409 : 503, { error: error.message }];
    }
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(answer));
  }).listen(Number(process.env.PORT), '127.0.0.1');
}

export async function every(milliseconds, work) {
  for (;;) {
    await work().catch(warn);
    await sleep(milliseconds);
  }
}

export async function retried(work, pauses = [200, 400]) {
  for (const pause of pauses) {
    try {
      return await work();
    } catch (error) {
      warn(error);
      await sleep(pause);
    }
  }
  return work();
}
