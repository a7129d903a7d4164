// The ways `rename…` of ledger.py in Node.js, whose file calls run in other threads.
import { open, readFile, rename, writeFile } from 'node:fs/promises';
import { createInterface } from 'node:readline';

const way = process.argv[2];
const folder = process.env.FINALITY_DATA_DIR;
const path = `${folder}/books`;
const books = JSON.parse(await readFile(path, 'utf8').catch(() => '{}'));
const NEXT = { reserve: { new: 'held' }, post: { held: 'paid' }, release: { new: 'void', held: 'void' }, lookup: {} };
const DONE_IN = { reserve: ['held', 'paid'], post: ['paid'], release: ['void'], lookup: ['paid'] };

async function save() {
  await writeFile(`${path}.new`, JSON.stringify(books), { flush: way.includes('file') });
  await rename(`${path}.new`, path);
  if (!way.includes('folder')) return;
  const opened = await open(folder);
  await opened.sync();
  await opened.close();
}

for await (const line of createInterface(process.stdin)) {
  const [number, hook, form] = line.split(' ');
  const key = new URLSearchParams(form).get('key');
  const state = NEXT[hook][books[key] ?? 'new'];
  if (state !== undefined) {
    books[key] = state;
    await save();
  }
  const otherwise = hook === 'lookup' ? 'absent' : 'refused';
  process.stdout.write(`${number} ${DONE_IN[hook].includes(books[key]) ? 'done' : otherwise}\n`);
}
