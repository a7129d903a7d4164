/**
 * Puts the Python starter behind the other two transports: as a module that exports `createOrchestrator`, and, with a port as its argument,
 * as a server. Both pass each request on and wait for its line.
 */
import { spawn } from 'node:child_process';
import { createServer } from 'node:http';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const starter = fileURLToPath(new URL('../../../../starters/saga.py', import.meta.url));

function started(dataDir) {
  const child = spawn('python3', [starter], {
    env: { ...process.env, FINALITY_DATA_DIR: dataDir },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const open = new Map();
  createInterface({ input: child.stdout }).on('line', (line) => {
    const answer = JSON.parse(line);
    open.get(answer.id)?.(answer);
    open.delete(answer.id);
  });
  return {
    ask: (request) =>
      new Promise((resolve) => {
        open.set(request.id, resolve);
        child.stdin.write(`${JSON.stringify(request)}\n`);
      }),
    kill: () => child.kill('SIGKILL'),
  };
}

export function createOrchestrator({ dataDir }) {
  const behind = started(dataDir);
  let asked = 0;
  return {
    handle: async (method, params) => (await behind.ask({ jsonrpc: '2.0', id: ++asked, method, params })).result,
    close: behind.kill,
  };
}

const [, main, port] = process.argv;
if (main === fileURLToPath(import.meta.url)) {
  const behind = started(process.env.FINALITY_DATA_DIR);
  createServer(async (request, response) => {
    let text = '';
    for await (const part of request) text += part;
    response.end(text === '' ? '{}' : JSON.stringify(await behind.ask(JSON.parse(text))));
  }).listen(Number(port), '127.0.0.1');
}
