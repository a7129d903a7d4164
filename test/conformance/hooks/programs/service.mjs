// A payment service that keeps its books in a file, and captures at a bank if it has one. FAULT names its mistake.
import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { BOOKS, BANK_URL, FAULT, PORT } = process.env;
const payments = existsSync(BOOKS) ? JSON.parse(readFileSync(BOOKS, 'utf8')) : {};

function keep(id, status, more) {
  payments[id] = { ...payments[id], ...more, id, status };
  if (FAULT === 'forgets' && status === 'captured') return;
  writeFileSync(`${BOOKS}.new`, JSON.stringify(payments));
  renameSync(`${BOOKS}.new`, BOOKS);
}

async function capture(id) {
  const headers = { 'idempotency-key': FAULT === 'new-key' ? randomUUID() : id };
  const reply = BANK_URL && (await fetch(`${BANK_URL}/charges`, { method: 'POST', headers }).catch(() => ({})));
  if (!BANK_URL || reply.ok) keep(id, 'captured');
  return reply?.status === 402 ? 402 : payments[id].status === 'captured' ? 200 : 502;
}

createServer(async (request, response) => {
  const [, , id, step] = request.url.split('/');
  const { payment } = JSON.parse((await text(request)) || '{}');
  const state = payments[id]?.status;
  if (request.method === 'PUT' && state === undefined)
    keep(id, 'authorized', { ...payment, ...(FAULT === 'sample' && { to: 'sample' }) });
  if (step === 'void' && state === 'authorized') keep(id, 'voided');
  const status = step === 'capture' && state === 'authorized' ? await capture(id) : 200;
  response.writeHead(id in payments ? status : 404).end(JSON.stringify(payments[id]));
}).listen(Number(PORT), '127.0.0.1');
