// A shop that charges for each order, and has a repair job at POST /repair. MUTANT names one mistake; without it it is right.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { post } from './post.mjs';

const { MUTANT, BANK_URL, HOME, HOST = '127.0.0.1', PORT } = process.env;
const file = `${HOME}/orders.json`;
const states = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : {};
function move(order, state) {
  states[order] = state;
  writeFileSync(`${file}.new`, JSON.stringify(states));
  renameSync(`${file}.new`, file);
}

async function charge(order, key = MUTANT === 'noCheck' ? undefined : order) {
  const { status } = await post(`${BANK_URL}/charges`, key, { order });
  if (status === 200 || status === 402) move(order, status === 200 ? 'paid' : 'declined');
  return status === 200 || status === 402 ? status : 503;
}

let isLocked = false;
async function buy(order) {
  if (MUTANT === 'needsConfig') throw new TypeError('SHOP_NAME is not set');
  if (MUTANT === 'keepsLock' && isLocked) await new Promise(() => {});
  if (MUTANT !== 'noIntent') move(order, 'open');
  isLocked = true;
  const status = await charge(order);
  isLocked = status === 503;
  if (MUTANT === 'impatient') return 402;
  if (MUTANT === 'alwaysOk') return 200;
  if (status !== 503 || !MUTANT?.startsWith('later')) return status;
  setTimeout(() => charge(order, MUTANT === 'laterNewKey' ? `${order}-again` : order), 200);
  return 202;
}

function failed(error) {
  process.stderr.write(`${error.stack}\n`);
  return 500;
}

createServer(async (request, response) => {
  const { pathname, searchParams } = new URL(request.url, 'http://localhost');
  const order = searchParams.get('order');
  let status = 200;
  if (pathname === '/repair') for (const each in states) states[each] === 'open' && (await charge(each));
  else if (request.method === 'POST') status = await buy(order).catch(failed);
  const items = order in states ? [{ order, state: states[order] }] : [];
  response.writeHead(status).end(JSON.stringify({ id: order, items }));
}).listen(Number(PORT), HOST);
