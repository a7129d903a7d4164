// A shop and a wallet that keep their records in their own folders, and listen only on the loopback. BUG chooses one:
//   ignores: the shop responds with 200 although its call to the wallet has failed.
//   memory:  the wallet knows only in its memory which orders it has debited.
// With BY=tcp the call is a line over a plain connection, after a greeting.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import http from 'node:http';
import net from 'node:net';
import { call, FIXED, ROLE } from './lib.mjs';

const { BY, DATA, PORT, WALLET_URL } = process.env;
const BUG = FIXED ? undefined : process.env.BUG;
const debited = new Set();

const debitsOf = (order) =>
  existsSync(`${DATA}/${order}`) ? readFileSync(`${DATA}/${order}`, 'utf8').trim().split('\n') : [];

function debit(order) {
  const isKnown = BUG === 'memory' ? debited.has(order) : debitsOf(order).length > 0;
  if (!isKnown) appendFileSync(`${DATA}/${order}`, 'debit\n');
  debited.add(order);
}

const overTcp = (order) =>
  new Promise((done, fail) => {
    const { port, hostname } = new URL(WALLET_URL);
    const socket = net.connect(port, hostname).on('error', fail).on('close', fail);
    socket.once('data', () => socket.once('data', done).write(`${order}\n`));
  });

async function pay(order) {
  const sent = BY === 'tcp' ? overTcp(order) : call('POST', `${WALLET_URL}/debit/${order}`);
  await (BUG === 'ignores' ? sent.catch(() => {}) : sent);
}

const ROUTES = { pay, debit, debits: debitsOf };

async function respond({ url }, response) {
  const [, name, order] = url.split('/');
  try {
    response.end(JSON.stringify((await ROUTES[name](order)) ?? {}));
  } catch {
    response.writeHead(503).end();
  }
}

function greet(socket) {
  socket.on('error', () => {}).write('hello\n');
  socket.once('data', (line) => {
    debit(String(line).trim());
    socket.end('done\n');
  });
}

const server = ROLE === 'wallet' && BY === 'tcp' ? net.createServer(greet) : http.createServer(respond);
server.listen(PORT, '127.0.0.1');
