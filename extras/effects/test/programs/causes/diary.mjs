// Writes down what it does, in its own words. A request makes as many calls as its path says. Two that overlap are its fault.
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';

const { PORT, DESK_URL, DIARY } = process.env;
const lines = [];
let [open, overlaps] = [0, 0];

createServer(async (request, response) => {
  const [, name, calls] = request.url.split('/');
  if (request.method === 'GET') return response.end(String(overlaps));
  overlaps += open++;
  lines.push(`${name} begins`);
  for (let call = 1; call <= Number(calls); call++) {
    await (await fetch(`${DESK_URL}/${call}`, { method: 'POST' })).text();
    lines.push(`${name} calls ${call}`);
  }
  lines.push(`${name} ends`);
  open--;
  if (overlaps > 0) writeFileSync(DIARY, lines.join('\n'));
  response.end('{}');
}).listen(PORT, '127.0.0.1');
