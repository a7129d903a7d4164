// An MCP server on the official SDK, over streamable HTTP. Its tool states idempotentHint; with KEYED=1 that is true.
import { McpServer } from '@modelcontextprotocol/sdk/server/mcp.js';
import { StreamableHTTPServerTransport } from '@modelcontextprotocol/sdk/server/streamableHttp.js';
import express from 'express';
import * as z from 'zod';

const { BANK_URL, KEYED, PORT } = process.env;

async function refund({ order }) {
  const headers = KEYED ? { 'idempotency-key': order } : {};
  const response = await fetch(`${BANK_URL}/refunds`, { method: 'POST', headers, body: JSON.stringify({ order }) });
  return { content: [{ type: 'text', text: await response.text() }], isError: !response.ok };
}

express()
  .post('/mcp', express.json(), async (request, response) => {
    const server = new McpServer({ name: 'refunds', version: '1' });
    server.registerTool(
      'refund',
      { inputSchema: { order: z.string() }, annotations: { idempotentHint: true } },
      refund,
    );
    const transport = new StreamableHTTPServerTransport({ sessionIdGenerator: undefined });
    await server.connect(transport);
    await transport.handleRequest(request, response, request.body);
  })
  .listen(Number(PORT), '127.0.0.1');
