// A hook takes a call and returns a word or [word, reference]. A throw is "unknown".
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';

const STATUS = { done: 200, refused: 402, absent: 410, 'not-now': 429, unknown: 500 };

async function dispatch(hooks, name, form) {
  try {
    const fields = Object.fromEntries(new URLSearchParams(form));
    const act = { amount: fields['act.amount'], currency: fields['act.currency'], account: fields['act.account'] };
    return [await hooks[name]({ ...fields, act })].flat();
  } catch (error) {
    console.error(`${name}: ${error.message}`);
    return ['unknown'];
  }
}

export function serveHttp(hooks) {
  createServer({ keepAliveTimeout: 120_000 }, (request, response) => {
    let form = '';
    request.setEncoding('utf8').on('data', (chunk) => (form += chunk));
    request.on('end', async () => {
      const [word, reference] = await dispatch(hooks, request.url.slice(1), form);
      response.writeHead(STATUS[word], reference ? { Reference: reference } : {}).end();
    });
  }).listen(Number(process.env.PORT), '127.0.0.1');
}

export function serveStdio(hooks) {
  createInterface({ input: process.stdin }).on('line', async (line) => {
    const [id, name, form] = line.split(' ');
    if (name) console.log([id, ...(await dispatch(hooks, name, form))].join(' '));
  });
}
