/** The program that serves a mock's MCP tools over stdio. Its server here repeats the params that it gets. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { MCP_BRIDGE_SOURCE } from '../../../../extras/effects/sandbox/scripts.ts';

test.each(['', 'data: '])(
  'it escapes U+2028 in an answer that begins with %j, and forwards a last line',
  async (start) => {
    const server = createServer(async (request, response) => {
      const { id, params } = JSON.parse(await text(request));
      response.end(`${start}${JSON.stringify({ jsonrpc: '2.0', id, result: params })}\n\n`);
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const bridge = spawn(process.execPath, ['-e', MCP_BRIDGE_SOURCE, 'bridge', url]);
    bridge.stdin.end(JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/call', params: { note: 'a\u2028b' } }));
    expect(await text(bridge.stdout)).toBe('{"jsonrpc":"2.0","id":1,"result":{"note":"a\\u2028b"}}\n');
  },
);
