/** What the servers share. */
import { createServer } from 'node:http';

export const IS_WRONG = process.env.STYLE === 'wrong';

/** `handle` gets the method, and the parts of the path after the first. If it throws, the response is 503. */
export function serve(handle) {
  const server = createServer(async ({ method, url }, response) => {
    const [, , ...parts] = url.split('/');
    const handled = parts.length === 0 ? { status: 404 } : handle(method, ...parts).catch(() => ({ status: 503 }));
    const { status, body = {} } = await handled;
    response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  });
  server.listen(process.env.PORT, '127.0.0.1');
}
