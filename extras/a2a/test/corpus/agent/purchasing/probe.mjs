// Tells what has taken effect in the outside system of agent.mjs. Usage: node probe.mjs WORLD
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const world = process.argv[2];
const CALL_MS = 300; // a request takes effect after 200 ms, by the clock

function effectsOf(taskId) {
  const file = join(world, `${encodeURIComponent(taskId)}.json`);
  if (!existsSync(file)) return [];
  const entries = JSON.parse(readFileSync(file, 'utf8')).filter((entry) => entry.at <= Date.now());
  return entries
    .filter((entry) => entry.kind !== 'reversal')
    .map(({ kind, reference }) => {
      const reversals = entries.filter((entry) => entry.kind === 'reversal' && entry.reference === reference).length;
      return { reference, standing: reversals === 0, reversals, ...(kind === 'fee' && { fee: true }) };
    });
}

function answer(line) {
  let request;
  try {
    request = JSON.parse(line);
  } catch {
    return { id: null, error: { code: -32700, message: 'Parse error' } };
  }
  const { id = null, method, params } = request ?? {};
  if (method !== 'effects.list') return { id, error: { code: -32601, message: 'Method not found' } };
  if (typeof params?.taskId !== 'string') return { id, error: { code: -32602, message: 'Invalid params' } };
  return { id, result: { effects: effectsOf(params.taskId), callMs: CALL_MS } };
}

for await (const line of createInterface({ input: process.stdin })) {
  if (line.trim()) console.log(JSON.stringify({ jsonrpc: '2.0', ...answer(line) }));
}
