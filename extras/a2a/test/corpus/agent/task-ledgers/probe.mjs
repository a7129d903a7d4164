// Usage: node probe.mjs WORLD
import { createInterface } from 'node:readline';
import { CALL_MS, World } from './world.mjs';

const world = new World(process.argv[2]);
const say = (id, body) => console.log(JSON.stringify({ jsonrpc: '2.0', id, ...body }));

for await (const line of createInterface({ input: process.stdin })) {
  if (!line.trim()) continue;
  let request;
  try {
    request = JSON.parse(line);
  } catch {
    say(null, { error: { code: -32700, message: 'Parse error' } });
    continue;
  }
  if (request?.id === undefined) continue;
  if (request.method !== 'effects.list') say(request.id, { error: { code: -32601, message: 'Method not found' } });
  else say(request.id, { result: { effects: world.effects(request.params?.taskId), callMs: CALL_MS } });
}
