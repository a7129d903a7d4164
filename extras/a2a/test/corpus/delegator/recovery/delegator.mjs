// Entry point: `node delegator.mjs NAME` serves one delegator as JSON-RPC lines on stdio.
import { designs } from './designs.mjs';
import { faults } from './faults.mjs';

const name = process.argv[2];
const program = [...designs, ...faults].find((candidate) => candidate.name === name);
if (!program) {
  console.error(`usage: node delegator.mjs NAME (see programs.json); unknown name: ${name}`);
  process.exit(2);
}
const delegator = new program.Delegator();

const methods = new Map([
  ['initialize', (params) => delegator.initialize(params, name)],
  ['delegation.begin', (params) => delegator.begin(params)],
  ['delegation.cancel', (params) => delegator.revoke(params)],
  ['delegation.writeOff', (params) => delegator.writeOff(params)],
  ['delegation.list', () => delegator.list()],
  ['budget.held', (params) => delegator.budget(params)],
  ['clock.advance', (params) => delegator.advance(params)],
  ['shutdown', () => void setImmediate(exit)],
]);

const write = (message) => process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
const exit = () => process.stdout.write('', () => process.exit(0));

async function serve(line) {
  let request;
  try {
    request = JSON.parse(line);
  } catch {
    return write({ id: null, error: { code: -32700, message: 'not JSON' } });
  }
  if (typeof request?.method !== 'string' || request.id === undefined) return;
  const { id } = request;
  const method = methods.get(request.method);
  if (!method) return write({ id, error: { code: -32601, message: 'no such method' } });
  try {
    write({ id, result: (await method(request.params ?? {})) ?? {} });
  } catch (error) {
    write({ id, error: { code: -32011, message: String(error?.message) } });
  }
}

let rest = '';
process.stdin.setEncoding('utf8'); // the decoder keeps a character that is split over two reads
process.stdin.on('data', (chunk) => {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop();
  for (const line of lines) if (line.trim()) serve(line);
});
process.stdin.on('end', exit);
