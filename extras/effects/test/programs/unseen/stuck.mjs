// Captures a PayPal order without a key, and answers every error with 500. After a lost reply the money is taken, and every repeat gets 500.
import http from 'node:http';

const paypal = async (path, body) => {
  const answer = await fetch(`${process.env.PAYPAL_URL}/v2/checkout/orders${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  if (!answer.ok) throw new Error(String(answer.status));
  return answer.text();
};
http
  .createServer((request, response) => {
    if (request.method !== 'POST') return response.end();
    response.setHeader('content-type', 'application/json');
    const call =
      request.url === '/new'
        ? paypal('', { intent: 'CAPTURE', purchase_units: [{ amount: { currency_code: 'USD', value: '9.00' } }] })
        : paypal(request.url, {});
    call.then(
      (text) => response.end(text),
      () => response.writeHead(500).end('{"error":"payment failed"}'),
    );
  })
  .listen(process.env.PORT, '127.0.0.1');
