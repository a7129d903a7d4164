// A back office that refunds a part of a payment. Its form has no key. MUTANT=noKey sends none to Stripe either.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { post } from './post.mjs';

const { MUTANT, STRIPE_URL, HOME, PORT } = process.env;
const FILE = `${HOME}/books`;
const booked = (kind) =>
  (existsSync(FILE) ? readFileSync(FILE, 'utf8').trim().split('\n') : [])
    .map((line) => JSON.parse(line))
    .filter((entry) => entry.kind === kind);

createServer(async ({ method, url }, response) => {
  const [, kind, payment] = url.split('/');
  if (method === 'GET') return response.end(JSON.stringify(booked(kind)));
  const key = MUTANT === 'noKey' ? undefined : `${kind}-${booked(kind).length}`;
  const { status, body } = await (kind === 'pay'
    ? post(`${STRIPE_URL}/v1/payment_intents`, key, { amount: 900, currency: 'eur', confirm: true })
    : post(`${STRIPE_URL}/v1/refunds`, key, { payment_intent: payment, amount: 300 }));
  if (status === 200) appendFileSync(FILE, `${JSON.stringify({ kind, id: body.id })}\n`);
  response.writeHead(status === 200 ? 200 : 503).end();
}).listen(Number(PORT), '127.0.0.1');
