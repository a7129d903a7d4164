// The two transports. A hook returns { word, reference }; whatever it throws is unknown.
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';

export const done = (reference) => ({ word: 'done', reference });
export const refused = { word: 'refused' };
export const absent = { word: 'absent' };
export const notNow = { word: 'not-now' };
export const unknown = { word: 'unknown' };
const STATUS = { done: 200, refused: 402, absent: 410, 'not-now': 429, unknown: 500 };

async function dispatch(hooks, name, form) {
  const fields = Object.fromEntries(new URLSearchParams(form));
  if (!Object.hasOwn(hooks, name) || !fields.key) return unknown;
  // The amount stays text, so that no digit is lost on the way to the provider.
  const act = { amount: fields['act.amount'], currency: fields['act.currency'], account: fields['act.account'] };
  try {
    return await hooks[name]({ ...fields, act });
  } catch (error) {
    console.error(`${name} ${fields.key}: ${error.message}`);
    return unknown;
  }
}

export function serveHttp(hooks) {
  const server = createServer((request, response) => {
    let form = '';
    request.setEncoding('utf8');
    request.on('data', (chunk) => (form += chunk));
    request.on('end', async () => {
      const { word, reference } = await dispatch(hooks, request.url.slice(1), form);
      response.writeHead(STATUS[word], reference ? { Reference: reference } : {}).end();
    });
  });
  server.keepAliveTimeout = 120_000;
  server.listen(Number(process.env.PORT), '127.0.0.1');
}

export function serveStdio(hooks) {
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const [id, name, form] = line.split(' ');
    if (!name) return;
    const { word, reference } = await dispatch(hooks, name, form);
    console.log(reference ? `${id} ${word} ${reference}` : `${id} ${word}`);
  });
}
