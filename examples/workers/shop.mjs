/** What the two shops in JavaScript share: the server that accepts an order, and the call to the bank. */
import { createServer } from 'node:http';

export const IS_WRONG = process.env.STYLE === 'wrong';
const DECLINED = 402;

/** Returns whether the bank has taken the money, or has declined the card. Throws if it has said neither. */
export async function charge(order) {
  const request = { method: 'POST', headers: { 'idempotency-key': order }, body: '{}' };
  const response = await fetch(`${process.env.BANK_URL}/charges`, request);
  if (!response.ok && response.status !== DECLINED) throw new Error(`the bank answered ${response.status}`);
  return response.ok;
}

export function serve(enqueue) {
  const server = createServer(async (request, response) => {
    try {
      await enqueue(request.url.split('/').at(-1));
      response.writeHead(202).end();
    } catch {
      response.writeHead(500).end();
    }
  });
  server.listen(process.env.PORT);
}
