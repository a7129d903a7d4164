// Hooks over stdio, with their provider: node bank.mjs NAME. Its books are NAME.books, and NAME.calls has a line for each
// call. While NAME.silent exists, it answers nothing.
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';

const [name] = process.argv.slice(2);
appendFileSync(`${name}.books`, '');

for await (const line of createInterface(process.stdin)) {
  const [number, hook, form] = line.split(' ');
  const { key, compositeId, parent, parentKey, 'act.to': to } = Object.fromEntries(new URLSearchParams(form));
  appendFileSync(`${name}.calls`, `${hook} ${key} ${compositeId}\n`);
  if (existsSync(`${name}.silent`)) continue;
  const books = readFileSync(`${name}.books`, 'utf8');
  const has = (what) => books.includes(`${what} ${key}`);
  const book = (what) => {
    if (!has(what)) appendFileSync(`${name}.books`, `${what} ${key} ${parent ?? compositeId}\n`);
    return 'done';
  };
  const hooks = {
    reserve: () => (has('released') || to === 'blocked' ? 'refused' : book('held')),
    post: () => (has('released') || to === 'closed' ? 'refused' : book('paid')),
    release: () => book('released'),
    reverse: () => (books.includes(`paid ${parentKey}`) ? book('refunded') : 'refused'),
    lookup: () => (has('paid') || has('refunded') ? 'done' : 'absent'),
  };
  process.stdout.write(`${number} ${hooks[hook]()}\n`);
}
