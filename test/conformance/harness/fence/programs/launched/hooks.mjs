// Hooks with one file for each key: its state, its time, its account and its amount. With EXPIRES, a start releases each hold that is older than half an hour.
// Hooks.java and app.py are its twins. Model-written.
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const { FINALITY_DATA_DIR: folder, EXPIRES, PORT } = process.env;
const read = (key) => (existsSync(`${folder}/${key}`) ? readFileSync(`${folder}/${key}`, 'utf8').split(' ') : []);

for (const key of EXPIRES ? readdirSync(folder) : []) {
  const [state, time] = read(key);
  if (state === 'held' && Date.now() - time > 1_800_000) writeFileSync(`${folder}/${key}`, 'released');
}

createServer(async (request, response) => {
  const fields = Object.fromEntries(new URLSearchParams(await text(request)));
  const [hook, path] = [request.url, `${folder}/${fields.key}`];
  const [before] = read(fields.key);
  const payment = `${Date.now()} ${fields['act.account']} ${fields['act.amount']}`;
  if (hook === '/reserve' && !before) writeFileSync(path, `held ${payment}`);
  if (hook === '/post' && before === 'held') writeFileSync(path, `posted ${payment}`);
  if (hook === '/release' && before !== 'posted') writeFileSync(path, 'released');
  const [state] = read(fields.key);
  const failures = {
    '/reserve': state === 'released' && 402,
    '/post': state !== 'posted' && 402,
    '/lookup': state !== 'posted' && 410,
  };
  response.writeHead(failures[hook] || 200).end();
}).listen(PORT, '127.0.0.1');
