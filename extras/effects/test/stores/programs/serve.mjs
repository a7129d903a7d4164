/** Runs `handle(order)` for each POST to `/NAME/ORDER`. It returns a status, and an exception gives 503. */
import { createServer } from 'node:http';

export const { STYLE } = process.env;
export const ignore = () => {};

export function serve(handle) {
  const server = createServer(async ({ method, url }, response) => {
    const status = method === 'POST' ? await handle(url.split('/').at(-1)).catch(() => 503) : 200;
    response.writeHead(status).end();
  });
  server.listen(process.env.PORT, '127.0.0.1');
}
