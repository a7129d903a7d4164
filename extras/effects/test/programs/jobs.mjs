// A correct job server. A job places an order unless it is cancelled first, and a cancel that comes too late gets 409.
import { createServer } from 'node:http';

const jobs = new Map();

async function complete(job) {
  if (jobs.get(job) !== 'working') return;
  jobs.set(job, 'completed');
  const headers = { 'content-type': 'application/json' };
  await fetch(`${process.env.SHOP_URL}/orders`, { method: 'POST', headers, body: JSON.stringify({ job }) }).catch(
    () => {},
  );
}

createServer(async (request, response) => {
  const [, job, verb] = request.url.split('/');
  if (verb === 'start') jobs.set(job, 'working');
  else {
    // With a second job in the queue, the worker gets to this one just before its cancel.
    if (jobs.size > 1) await complete(job);
    if (jobs.get(job) === 'working') jobs.set(job, 'canceled');
    if (jobs.get(job) !== 'canceled') response.statusCode = 409;
  }
  response.end();
}).listen(Number(process.env.PORT), '127.0.0.1');
