// Keeps stamps in a file. Each word of a path is a step: "add" a stamp, or "call" the desk.
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { PORT, DESK_URL, FILE, MODE } = process.env;
if (MODE === 'forgets' || !existsSync(FILE)) writeFileSync(FILE, '');
let [isWatched, adds] = [false, 0];
const steps = {
  add: () => appendFileSync(FILE, 'stamp\n'),
  call: () => fetch(`${DESK_URL}/ask`, { method: 'POST' }).then((answer) => answer.text()),
};

createServer(async (request, response) => {
  if (request.method === 'GET') {
    isWatched ||= adds === 0;
    return response.end(readFileSync(FILE));
  }
  // If the books were read before the first request, a nervous server makes one more call, and a shy one ignores a repeat.
  if (MODE === 'nervous' && isWatched) await steps.call();
  if (adds++ === 0 || MODE !== 'shy' || !isWatched) for (const word of request.url.split('/')) await steps[word]?.();
  response.end('{}');
}).listen(PORT, '127.0.0.1');
