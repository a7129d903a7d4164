// A form that refunds a part of a charge. Its provider refuses a request whose `available` is not the present figure.
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { post, send } from './post.mjs';

const { MUTANT, BANK_URL, PORT } = process.env;

createServer(async (request, response) => {
  const form = await json(request);
  if (MUTANT === 'readsAfresh')
    form.available = (await send('GET', `${BANK_URL}/charges/${form.charge}`)).body.available;
  const { status, body } = await post(`${BANK_URL}/refunds`, undefined, form);
  response.writeHead({ 200: 200, 402: 400, 412: 409 }[status] ?? 503).end(JSON.stringify({ id: body?.id }));
}).listen(Number(PORT), '127.0.0.1');
