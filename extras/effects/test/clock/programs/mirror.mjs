// Mirrors charges from events. It wrongly drops an event of the same second as the one that it has.
import fs from 'node:fs';
import http from 'node:http';

const { DIR, PORT } = process.env;
const read = (id) =>
  fs.existsSync(`${DIR}/${id}.json`) ? JSON.parse(fs.readFileSync(`${DIR}/${id}.json`)) : undefined;
http
  .createServer(async (request, response) => {
    let text = '';
    for await (const part of request) text += part;
    response.setHeader('content-type', 'application/json');
    if (request.method === 'GET')
      return response.end(JSON.stringify([read(request.url.slice(1))].filter((charge) => charge && !charge.refunded)));
    const {
      created,
      data: { object },
    } = JSON.parse(text);
    const known = read(object.payment_intent);
    if (!known || known.created < created)
      fs.writeFileSync(`${DIR}/${object.payment_intent}.json`, JSON.stringify({ created, refunded: object.refunded }));
    response.end('{}');
  })
  .listen(PORT, '127.0.0.1');
