// One request by node:http, which starts faster than fetch. A broken connection has the status 0.
import { request } from 'node:http';

export const send = (method, url, key, body) =>
  new Promise((resolve) => {
    const broken = () => resolve({ status: 0 });
    const headers = { 'content-type': 'application/json', ...(key && { 'idempotency-key': key }) };
    const sent = request(url, { method, headers, agent: false }, (response) => {
      let text = '';
      response.on('data', (part) => {
        text += part;
      });
      response.on('error', broken).on('end', () => resolve({ status: response.statusCode, body: JSON.parse(text) }));
    });
    sent.on('error', broken).end(body && JSON.stringify(body));
  });

export const post = (url, key, body = {}) => send('POST', url, key, body);
