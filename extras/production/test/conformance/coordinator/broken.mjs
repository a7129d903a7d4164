/** A coordinator over stdio that breaks the wire when it is given a composite: node broken.mjs HOW PID_FILE */
import { spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const [how, pidFile] = process.argv.slice(2);
const say = (message) => process.stdout.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`);
appendFileSync(pidFile, `${process.pid}\n${spawn('sleep', ['600'], { stdio: 'ignore' }).pid}\n`);

for await (const line of createInterface({ input: process.stdin })) {
  const { id, method, params } = JSON.parse(line);
  if (method === 'initialize')
    say({ id, result: { protocolVersion: '0.1', coordinator: { name: how, version: '1' }, capabilities: {} } });
  else if (how === 'exits') process.exit(5);
  else if (how === 'mistypes') say({ id, result: { accepted: 'yes' } });
  else if (how === 'floods' && method !== undefined) {
    const { compositeId, compositeDigest } = params;
    for (let n = 0; n < 2_000; n++) say({ id: n, method: 'log.read', params: { compositeId, compositeDigest } });
  }
}
