// The tool loop of an agent, on the official MCP client: it refunds an order, and tries again if the call fails.
// It reaches its tools at TOOLS_URL, or else starts the command TOOLS. With KEYED=1 it sends an idempotency key.
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { StreamableHTTPClientTransport } from '@modelcontextprotocol/sdk/client/streamableHttp.js';

const { TOOLS, TOOLS_URL, KEYED } = process.env;
const order = process.argv[2];
const client = new Client({ name: 'agent', version: '1' });
await client.connect(
  TOOLS_URL ? new StreamableHTTPClientTransport(new URL(TOOLS_URL)) : new StdioClientTransport({ command: TOOLS }),
);
const { tools } = await client.listTools();
const { name } = tools.find((tool) => tool.name.includes('refund'));

for (let attempt = 0; attempt < 3; attempt++) {
  const result = await client.callTool({ name, arguments: { order, ...(KEYED && { key: order }) } }).catch(() => {});
  if (result !== undefined && !result.isError) process.exit(0);
  if (result?.content[0].text.includes('declined')) process.exit(1);
}
process.exit(75);
