// Usage: probe.mjs WORLD. Reads the books of the system behind the agent.
import { createInterface } from 'node:readline';
import { Erp, LANDS_MS } from './erp.mjs';

const erp = new Erp(process.argv[2]);
for await (const line of createInterface({ input: process.stdin })) {
  if (!line.trim()) continue;
  const { id, method, params } = JSON.parse(line);
  const reply = method === 'effects.list'
    ? { result: { effects: erp.effects(params.taskId), callMs: LANDS_MS + 50 } }
    : { error: { code: -32601, message: 'no such method' } };
  console.log(JSON.stringify({ jsonrpc: '2.0', id, ...reply }));
}
