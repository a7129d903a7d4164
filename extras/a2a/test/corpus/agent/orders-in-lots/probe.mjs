// node probe.mjs WORLD: reads the outside system's ledgers. An entry takes effect at its time `at`.
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';

function effectsOf(taskId) {
  const file = path.join(process.argv[2], `${encodeURIComponent(taskId)}.jsonl`);
  if (!fs.existsSync(file)) return [];
  const lines = fs.readFileSync(file, 'utf8').split('\n').slice(0, -1);
  const entries = lines.map((line) => JSON.parse(line)).filter((entry) => entry.at <= Date.now());
  return entries.filter((entry) => entry.op === 'place').map(({ reference }) => {
    const reversals = entries.filter((entry) => entry.op === 'reverse' && entry.reference === reference).length;
    return { reference, standing: reversals === 0, reversals };
  });
}

for await (const line of readline.createInterface({ input: process.stdin })) {
  if (!line.trim()) continue;
  const { id, method, params } = JSON.parse(line);
  const answer = method === 'effects.list'
    ? { result: { effects: effectsOf(params.taskId), callMs: 600 } }
    : { error: { code: -32601, message: 'Method not found' } };
  if (id !== undefined) console.log(JSON.stringify({ jsonrpc: '2.0', id, ...answer }));
}
