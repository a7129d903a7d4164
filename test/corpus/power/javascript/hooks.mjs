// Model-written. The four hooks over HTTP, on a store with get(key) and put(key, state). Calls of one key take turns.
import { open } from 'node:fs/promises';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

export const DATA = process.env.FINALITY_DATA_DIR;

export async function syncPath(path) {
  const handle = await open(path, 'r');
  await handle.sync();
  await handle.close();
}

/** Opens a log of JSON lines, drops a torn end, and makes the rest durable. */
export async function openLog(name) {
  const file = await open(`${DATA}/${name}`, 'a+');
  const states = new Map();
  let whole = 0;
  for (const line of (await file.readFile('latin1')).split('\n').slice(0, -1)) {
    try {
      const { key, state } = JSON.parse(line);
      states.set(key, state);
    } catch {
      break;
    }
    whole += line.length + 1;
  }
  await file.truncate(whole);
  await file.sync();
  await syncPath(DATA);
  return { file, states };
}

async function answer(store, hook, key) {
  const state = store.get(key);
  if (hook === '/reserve') {
    if (state === undefined) await store.put(key, 'held');
    return state === 'void' ? 402 : 200;
  }
  if (hook === '/post') {
    if (state === 'held') await store.put(key, 'paid');
    return state === 'held' || state === 'paid' ? 200 : 402;
  }
  if (hook === '/release') {
    if (state === undefined || state === 'held') await store.put(key, 'void');
    return state === 'paid' ? 409 : 200;
  }
  return state === 'paid' ? 200 : 410;
}

export function serve(store) {
  const turns = new Map();
  createServer(async (request, response) => {
    const key = new URLSearchParams(await text(request).catch(() => '')).get('key');
    if (key === null) return response.writeHead(400).end();
    const turn = (turns.get(key) ?? Promise.resolve()).then(() => answer(store, request.url, key));
    turns.set(key, turn);
    response.writeHead(await turn, { Reference: `order-${key}` }).end();
  }).listen(Number(process.env.PORT), '127.0.0.1');
}
