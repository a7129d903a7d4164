/** The wallet's own HTTP service, which has no bug. It listens at PORT. */
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { ROUTES } from './memory.mjs';

createServer(async (request, response) => {
  const [, collection, id] = request.url.split('/');
  try {
    const body = request.method === 'GET' ? undefined : await json(request);
    response.end(JSON.stringify(ROUTES[`${request.method} ${collection}`](id, body)));
  } catch {
    response.writeHead(400).end();
  }
}).listen(Number(process.env.PORT), '127.0.0.1');
