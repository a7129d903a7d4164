/**
 * Books each order at LEDGER. With STYLE `retries` it repeats a booking whose response is lost, without a key. With `pops` it queues the
 * order there, and a loop takes it out and books it, so that a lost delivery loses the order.
 */
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
import { ignore, STYLE, serve } from './serve.mjs';

const ask = (path) =>
  new Promise((resolve, reject) =>
    get(`${process.env.LEDGER}/${path}`, { agent: false }, resolve).on('error', reject),
  ).then(text);

serve(async (order) => {
  if (STYLE === 'pops') await ask(`push/${order}`);
  else await ask(`book/${order}`).catch(() => ask(`book/${order}`));
  return 200;
});

while (STYLE === 'pops')
  await ask('pop')
    .then((order) => ask(`book/${order}`))
    .catch(ignore);
