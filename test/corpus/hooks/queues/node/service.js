// The wallet service: a JSON API on PORT and the worker, in one process.
// It needs PostgreSQL at BOOKS_URL, and Redis at QUEUE_URL.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { afterCapture, startJobs } from './jobs.js';
import { variant } from './variant.js';
import * as wallet from './wallet.js';

const withOutcome = (operation) => async (body) => ({ outcome: await operation(body) });

const routes = {
  '/open': withOutcome(wallet.open),
  '/topup': withOutcome(wallet.topUp),
  '/balance': wallet.statement,
  '/reserve': withOutcome(wallet.reserve),
  '/release': withOutcome(wallet.release),
  '/lookup': withOutcome(wallet.lookup),
  '/capture': async (body) => {
    const { outcome, isNew } = await wallet.capture(body);
    if (isNew) afterCapture(body.key);
    return { outcome };
  },
};

async function handle(request, response) {
  const reply = (status, body) => response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
  const route = request.method === 'POST' && routes[request.url];
  if (!route) return reply(404, { error: 'no such route' });
  try {
    reply(200, await route(await json(request)));
  } catch (error) {
    reply(503, { error: error.message });
  }
}

if (variant === 'boot-recount') await wallet.recountReserved().catch((error) => console.error(`recount: ${error.message}`));
startJobs();
createServer(handle).listen(Number(process.env.PORT), '127.0.0.1');
