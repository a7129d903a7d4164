/** The adapter as a process: `finality test delegator stdio:"node adapter-process.ts"`. One JSON-RPC request a line. */
import { Console } from 'node:console';
import { createInterface } from 'node:readline';
import { setFlagsFromString } from 'node:v8';

/** Each case starts this process anew. To optimize the WebAssembly of `fetch` would take as long as the case. */
setFlagsFromString('--no-wasm-tier-up --no-wasm-dynamic-tiering');
/** The SDK prints what it does not accept, and stdout belongs to the harness. */
globalThis.console = new Console(process.stderr);
const { createDelegator } = await import('./adapter.ts');
const delegator = createDelegator();

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line) as { id: unknown; method: string; params: unknown };
  const say = (said: object) => process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', id, ...said })}\n`);
  delegator.handle(method, params).then(
    (result) => say({ result }),
    (error: unknown) =>
      say({ error: { code: -32011, message: error instanceof Error ? error.message : String(error) } }),
  );
}
