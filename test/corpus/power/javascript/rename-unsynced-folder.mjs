// Model-written. All orders in one JSON file, which is replaced at each change.
import { open, readFile, rename } from 'node:fs/promises';
import { DATA, serve, syncPath } from './hooks.mjs';

const path = `${DATA}/state.json`;
await syncPath(DATA);
let orders = await readFile(path, 'utf8').then(JSON.parse, () => ({}));
let saving = Promise.resolve();

async function save(key, state) {
  const next = { ...orders, [key]: state };
  const file = await open(`${path}.tmp`, 'w');
  await file.writeFile(JSON.stringify(next, null, 2));
  await file.sync();
  await file.close();
  await rename(`${path}.tmp`, path);
  orders = next;
}

serve({ get: (key) => orders[key], put: (key, state) => (saving = saving.then(() => save(key, state))) });
