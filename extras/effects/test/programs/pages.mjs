// A shop whose customers pay on Stripe's page. Its webhook books the items, and throws at anything that is no event.
// MUTANT=twice books an event as often as it comes, and MUTANT=broken fails at every checkout. EVENTS_AT moves the webhook.
// MUTANT=early books the sale before the customer has paid. It also charges cards, and answers that with Stripe's answer.
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { STRIPE_URL, MUTANT, PORT, EVENTS_AT = '/v2/shop/webhook' } = process.env;
const sales = [];

async function stripe(path, fields) {
  const sent = fields && { method: 'POST', body: new URLSearchParams(fields) };
  return (await fetch(`${STRIPE_URL}/v1/checkout/sessions${path}`, sent)).json();
}

async function answer({ method, url }, body) {
  if (method === 'POST' && url === EVENTS_AT) {
    const { type, data } = JSON.parse(body);
    const { id, customer_details } = data.object;
    if (type !== 'checkout.session.completed') return {};
    const [item] = (await stripe(`/${id}/line_items`)).data;
    if (MUTANT === 'twice' || !sales.some((sale) => sale.id === id))
      sales.push({ id, state: 'paid', item: item.description, email: customer_details.email });
    return {};
  }
  if (url === '/v2/shop/checkout') {
    if (MUTANT === 'broken') throw new RangeError('the catalog is empty');
    const price = 'line_items[0][price_data]';
    const { id } = await stripe('', { [`${price}[unit_amount]`]: 900, [`${price}[product_data][name]`]: 'Mug' });
    if (MUTANT === 'early') sales.push({ id, state: 'paid' });
    return { id };
  }
  if (url === '/v2/shop/charge')
    return (await fetch(`${STRIPE_URL}/v1/charges`, { method: 'POST', body: 'amount=900' })).json();
  return url.startsWith('/v2/shop/sales/') ? sales.filter(({ id }) => url.endsWith(`/${id}`)) : undefined;
}

createServer(async (request, response) => {
  const json = await answer(request, await text(request));
  const unknown = request.url.startsWith('/v2/shop/') ? 401 : 404;
  response.writeHead(json === undefined ? unknown : 200).end(JSON.stringify(json));
}).listen(Number(PORT), '127.0.0.1');
