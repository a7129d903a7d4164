// node probe.mjs WORLD
// WORLD has a file of calls for each task. A call counts from its time `at` on.
import fs from 'node:fs';
import path from 'node:path';
import readline from 'node:readline';

function effectsOf(taskId) {
  const file = path.join(process.argv[2], `${encodeURIComponent(taskId)}.jsonl`);
  const lines = fs.existsSync(file) ? fs.readFileSync(file, 'utf8').split('\n').slice(0, -1) : [];
  const calls = lines.map((line) => JSON.parse(line)).filter((call) => call.at <= Date.now());
  return calls.filter((call) => call.kind === 'order').map(({ reference }) => {
    const reversals = calls.filter((call) => call.kind === 'refund' && call.reference === reference).length;
    return { reference, standing: reversals === 0, reversals };
  });
}

for await (const line of readline.createInterface({ input: process.stdin })) {
  if (!line.trim()) continue;
  const { id, method, params } = JSON.parse(line);
  const answer = method === 'effects.list'
    ? { result: { effects: effectsOf(params.taskId), callMs: 600 } }
    : { error: { code: -32601, message: 'Method not found' } };
  console.log(JSON.stringify({ jsonrpc: '2.0', id, ...answer }));
}
