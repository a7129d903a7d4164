// An MCP server over stdio that keeps invoices in one JSON file.
import { randomUUID } from 'node:crypto';
import { readFile, rename, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';

const { INVOICE_FILE, VARIANT } = process.env;
let unsaved = null;

async function load() {
  if (unsaved) return unsaved;
  return readFile(INVOICE_FILE, 'utf8').then(JSON.parse, (error) => {
    if (error.code === 'ENOENT') return [];
    throw error;
  });
}

async function write(invoices) {
  const temporary = `${INVOICE_FILE}.${randomUUID()}`;
  await writeFile(temporary, JSON.stringify(invoices));
  await rename(temporary, INVOICE_FILE);
}

async function store(invoices) {
  if (VARIANT !== 'saved-on-a-timer') return write(invoices);
  unsaved = invoices;
  setTimeout(() => write(unsaved), 1000);
}

const tools = {
  async issue_invoice({ order, amount, request_id }) {
    const invoices = await load();
    const counts = (i) => VARIANT !== 'void-frees-the-key' || i.status === 'open';
    const known = invoices.find((i) => i.request_id === request_id && counts(i));
    if (known && (known.order !== order || known.amount !== amount)) throw new Error('request_id reused');
    if (known) return known;
    const invoice = { id: randomUUID(), order, amount, request_id, status: 'open' };
    await store([...invoices, invoice]);
    return invoice;
  },
  async void_invoice({ id }) {
    const invoices = await load();
    const invoice = invoices.find((i) => i.id === id);
    if (!invoice) throw new Error('no such invoice');
    invoice.status = VARIANT === 'void-toggles' && invoice.status === 'void' ? 'open' : 'void';
    await store(invoices);
    return invoice;
  },
  async list_invoices({ order }) {
    return { invoices: (await load()).filter((i) => i.order === order) };
  },
};
const string = { type: 'string' };
const inputs = {
  issue_invoice: { order: string, amount: { type: 'number' }, request_id: string },
  void_invoice: { id: string, request_id: string },
  list_invoices: { order: string },
};

async function answer({ method, params }) {
  if (method === 'initialize') {
    return { protocolVersion: '2025-06-18', capabilities: { tools: {} }, serverInfo: { name: 'invoices', version: '1.0.0' } };
  }
  if (method === 'ping') return {};
  if (method === 'tools/list') {
    const describe = ([name, properties]) => ({ name, inputSchema: { type: 'object', properties }, annotations: { idempotentHint: true } });
    return { tools: Object.entries(inputs).map(describe) };
  }
  if (method !== 'tools/call') return null;
  try {
    const value = await tools[params.name](params.arguments);
    return { content: [{ type: 'text', text: JSON.stringify(value) }], structuredContent: value };
  } catch (error) {
    return { content: [{ type: 'text', text: error.message }], isError: true };
  }
}

let queue = Promise.resolve();
createInterface({ input: process.stdin }).on('line', (line) => {
  const message = JSON.parse(line);
  if (message.id === undefined) return;
  const work = async () => {
    const result = await answer(message);
    const body = result ? { result } : { error: { code: -32601, message: 'method not found' } };
    console.log(JSON.stringify({ jsonrpc: '2.0', id: message.id, ...body }));
  };
  queue = VARIANT === 'calls-not-queued' ? work() : queue.then(work);
});
