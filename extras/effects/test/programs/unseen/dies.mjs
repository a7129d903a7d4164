// Charges under a stable key, but an error of the bank's connection is not caught, and ends the process.
import http from 'node:http';

http
  .createServer(async (request, response) => {
    if (request.method !== 'POST') return response.end();
    const order = request.url.slice(1);
    const answer = await fetch(`${process.env.BANK_URL}/charges?order=${order}`, {
      method: 'POST',
      headers: { 'idempotency-key': order },
    });
    response.writeHead(answer.status).end(await answer.text());
  })
  .listen(process.env.PORT, '127.0.0.1');
