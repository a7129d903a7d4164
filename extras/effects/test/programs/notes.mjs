// An MCP server over stdio that keeps notes in a file. MUTANT names one mistake; without it the server is right.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const { MUTANT, HOME } = process.env;
const file = `${HOME}/notes.json`;
const read = () => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : []);
const appends = MUTANT === 'falseHint' || MUTANT === 'noHint';

async function change(changed) {
  const notes = changed(read());
  if (MUTANT === 'lostUpdate') await new Promise((resolve) => setTimeout(resolve, 20));
  writeFileSync(`${file}.new`, JSON.stringify(notes));
  renameSync(`${file}.new`, file);
}

const TOOLS = {
  add: ({ name }) => change((notes) => (notes.includes(name) && !appends ? notes : [...notes, name])),
  remove: ({ name }) => change((notes) => notes.filter((each) => each !== name)),
  all: read,
};
const METHODS = {
  initialize: ({ protocolVersion }) => ({
    protocolVersion,
    capabilities: { tools: {} },
    serverInfo: { name: 'notes' },
  }),
  'tools/list': () => ({
    tools: Object.keys(TOOLS).map((name) => ({ name, annotations: { idempotentHint: MUTANT !== 'noHint' } })),
  }),
  'tools/call': async ({ name, arguments: input }) => ({
    content: [{ type: 'text', text: JSON.stringify((await TOOLS[name](input)) ?? 'ok') }],
  }),
};

createInterface(process.stdin).on('line', async (line) => {
  const { id, method, params } = JSON.parse(line);
  if (id === undefined) return;
  process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, result: await METHODS[method](params) })}\n`);
});
