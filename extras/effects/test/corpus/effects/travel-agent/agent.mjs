// A tool loop with a scripted planner. Exit 0: trip booked, 2: nothing booked, 75: run again.
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';

const { TRAVEL_MCP, VARIANT } = process.env;
const trip = process.argv[2];
const server = spawn(TRAVEL_MCP, [], { stdio: ['pipe', 'pipe', 'inherit'] });
const finish = (code) => { server.kill(); process.exit(code); };
server.on('close', () => process.exit(75)).on('error', () => process.exit(75));
server.stdin.on('error', () => finish(75));

const waiting = new Map();
let lastId = 0;
createInterface({ input: server.stdout }).on('line', (line) => {
  try {
    const message = JSON.parse(line);
    waiting.get(message.id)?.(message);
  } catch {
    finish(75);
  }
});
const send = (message) => server.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
const rpc = (method, params) => new Promise((resolve) => {
  waiting.set(++lastId, resolve);
  send({ id: lastId, method, params });
  setTimeout(resolve, 8000, {});
});

async function use(name, args) {
  for (let i = 0; i < 3; i++) {
    const request_id = VARIANT === 'call-id-as-key' ? randomUUID() : `${trip}-${name}`;
    const { result } = await rpc('tools/call', { name, arguments: { ...args, request_id } });
    if (result) {
      const text = result.content?.[0]?.text ?? '';
      if (!result.isError || VARIANT === 'is-error-ignored') return { ok: true, id: result.structuredContent?.id };
      if (text.includes('declined') || VARIANT === 'any-tool-error-is-no') return { ok: false };
    }
    if (name === 'cancel_flight' && VARIANT === 'cancel-not-checked') return { ok: true };
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
  finish(75);
}

function plan(seen) {
  if (!seen.book_flight) return { tool: 'book_flight', args: { trip, to: 'LIS' } };
  if (!seen.book_flight.ok) return { exit: 2 };
  if (!seen.book_hotel) return { tool: 'book_hotel', args: { trip, nights: 3 } };
  if (seen.book_hotel.ok) return { exit: 0 };
  if (!seen.cancel_flight) return { tool: 'cancel_flight', args: { trip, id: seen.book_flight.id } };
  return { exit: seen.cancel_flight.ok ? 2 : 75 };
}

await rpc('initialize', { protocolVersion: '2025-06-18', capabilities: {}, clientInfo: { name: 'travel-agent', version: '1.0.0' } });
send({ method: 'notifications/initialized' });
for (const seen = {}; ; ) {
  const step = plan(seen);
  if (!step.tool) finish(step.exit);
  seen[step.tool] = await use(step.tool, step.args);
}
