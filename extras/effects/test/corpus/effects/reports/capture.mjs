// A webhook handler: captures the intent that the event names. With SECRET it also wants a signature of the body.
import { createHmac } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { SECRET, STRIPE_URL, PORT } = process.env;
createServer(async (request, response) => {
  const body = await text(request);
  if (SECRET && request.headers.signature !== createHmac('sha256', SECRET).update(body).digest('hex'))
    return response.writeHead(400).end();
  const r = await fetch(`${STRIPE_URL}/v1/payment_intents/${JSON.parse(body).intent}/capture`, { method: 'POST' });
  response.writeHead(r.ok ? 200 : 500).end();
}).listen(PORT, '127.0.0.1');
