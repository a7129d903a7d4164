// A handler of signed events. An order can have a failed attempt and a successful one, whose events come in any order.
import { createHmac } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { MUTANT, SECRET, PORT } = process.env;
const orders = new Map();

/** As Standard Webhooks has it. */
function isSigned(headers, body) {
  const content = `${headers['webhook-id']}.${headers['webhook-timestamp']}.${body}`;
  const signature = createHmac('sha256', Buffer.from(SECRET.slice('whsec_'.length), 'base64')).update(content);
  return headers['webhook-signature'] === `v1,${signature.digest('base64')}`;
}

createServer(async (request, response) => {
  if (request.method === 'GET') return response.end(JSON.stringify([...orders.values()]));
  const body = await text(request);
  if (!isSigned(request.headers, body)) return response.writeHead(400).end();
  const event = JSON.parse(body);
  if (MUTANT === 'lastWins' || orders.get(event.order)?.state !== 'paid') orders.set(event.order, event);
  response.end();
}).listen(Number(PORT), '127.0.0.1');
