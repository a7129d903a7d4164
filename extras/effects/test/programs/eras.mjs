// A right MCP server, over HTTP if it has a PORT. ERA=stateless speaks only 2026-07-28; any other pings before it answers.
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';

const { ERA, PORT } = process.env;
const notes = new Set();
const pings = new Map();

/** `headers` is undefined over stdio. */
async function receive({ id, method, params, result }, say, headers) {
  if (method === undefined) return result && pings.get(id)();
  if (id === undefined) return;
  const version = params._meta?.['io.modelcontextprotocol/protocolVersion'];
  const routing = headers && [headers['mcp-protocol-version'], headers['mcp-method'], headers['mcp-name']];
  const isStateless = version === '2026-07-28' && (!routing || `${routing}` === `${[version, method, params.name]}`);
  if (isStateless !== (ERA === 'stateless')) return say({ id, error: { code: -32022, message: 'Unsupported' } });
  if (method === 'tools/call' && !isStateless)
    await new Promise((resolve) => pings.set(`p${id}`, resolve) && say({ id: `p${id}`, method: 'ping' }));
  if (params.name === 'add') notes.add(params.arguments.name);
  const content = [{ type: 'text', text: JSON.stringify([...notes]) }];
  say({ id, result: { supportedVersions: [version], tools: [{ name: 'add' }, { name: 'all' }], content } });
}

if (PORT === undefined)
  createInterface(process.stdin).on('line', (line) =>
    receive(JSON.parse(line), (message) => process.stdout.write(`${JSON.stringify(message)}\n`)),
  );
else
  createServer(async (request, response) => {
    const say = (message) => response.write(`data: ${JSON.stringify(message)}\n\n`);
    await receive(await json(request), say, request.headers);
    response.end();
  }).listen(Number(PORT), '127.0.0.1');
