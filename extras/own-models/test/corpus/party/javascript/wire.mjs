// Serves one function as JSON-RPC on stdin and stdout.
import { createInterface } from 'node:readline';

export const log = (text) => process.stderr.write(`${new Date().toISOString()} ${text}\n`);

export async function serve(name, handle) {
  for await (const line of createInterface({ input: process.stdin })) {
    const { id, method, params } = JSON.parse(line);
    const response = { jsonrpc: '2.0', id };
    try {
      response.result =
        method === 'initialize'
          ? { protocolVersion: '0.1', party: { name, version: '1.0' } }
          : await handle(method, params);
    } catch (error) {
      log(error.stack);
      response.error = { code: -32603, message: error.message };
    }
    process.stdout.write(`${JSON.stringify(response)}\n`);
  }
}
