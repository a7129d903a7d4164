// A shop on Stripe Checkout. Its state is one file for each booked session. MODE selects a variant.
import fs from 'node:fs';
import http from 'node:http';

const { MODE, DIR, PORT, STRIPE_URL, MAIL_URL } = process.env;
const stripe = async (path, form, key) => {
  const answer = await fetch(
    STRIPE_URL + path,
    form && { method: 'POST', body: new URLSearchParams(form), headers: key ? { 'idempotency-key': key } : {} },
  );
  if (!answer.ok) throw new Error(`stripe ${answer.status}`);
  return answer.json();
};
const book = (session) => fs.writeFileSync(`${DIR}/${session.client_reference_id}.${session.id}`, '');
const mailReceipt = ({ client_reference_id: order }) =>
  fetch(`${MAIL_URL}/mails`, { method: 'POST', body: JSON.stringify({ order }) }).catch(() => {});
const routes = {
  // With MODE=pays-again an order that is paid gets a new page, on which it can be paid again.
  async checkout({ order }) {
    const { id, url } = await stripe(
      '/v1/checkout/sessions',
      {
        mode: MODE === 'subscription' ? 'subscription' : 'payment',
        client_reference_id: order,
        'line_items[0][quantity]': 1,
        'line_items[0][price_data][currency]': 'usd',
        'line_items[0][price_data][unit_amount]': 900,
      },
      MODE === 'pays-again' ? undefined : order,
    );
    return { id, url };
  },
  async confirm({ id }) {
    const session = await stripe(`/v1/checkout/sessions/${id}`);
    if (session.payment_status !== 'paid') throw new Error('not paid');
    const isBooked = routes.payments({}, session.client_reference_id).length > 0;
    book(session);
    if (MODE === 'mails-later' && !isBooked) setTimeout(() => mailReceipt(session), 200);
    return { booked: true };
  },
  async events({ type, data }) {
    if (type === 'checkout.session.completed' && (MODE !== 'subscription' || data.object.subscription))
      book(data.object);
    return {};
  },
  payments: (_, order) => fs.readdirSync(DIR).filter((name) => name.startsWith(`${order}.`)),
};
http
  .createServer(async (request, response) => {
    const [, name, rest] = request.url.split('/');
    response.setHeader('content-type', 'application/json');
    if (!routes[name]) return response.writeHead(404).end('{}');
    try {
      let text = '';
      for await (const part of request) text += part;
      response.end(JSON.stringify(await routes[name](JSON.parse(text || '{}'), rest)));
    } catch (error) {
      response.writeHead(error.status ?? 503).end(JSON.stringify({ error: error.message }));
    }
  })
  .listen(PORT, '127.0.0.1');
