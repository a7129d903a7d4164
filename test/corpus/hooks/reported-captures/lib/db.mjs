// Stands in for a database server: atomic commits, row locks, 2 to 8 ms a round trip.
import { setTimeout as sleep } from 'node:timers/promises';
import { openLog, readLog } from './log.mjs';

const hop = () => sleep(1 + Math.random() * 3);
const rows = new Map();
const locks = new Map();
const append = openLog('tables.log');
readLog('tables.log').forEach(apply);

function apply(writes) {
  for (const [id, row] of Object.entries(writes)) {
    if (row) rows.set(id, structuredClone(row));
    else rows.delete(id);
  }
}

async function roundTrip(statement) {
  await hop();
  const result = statement();
  await hop();
  return result;
}

export const get = (id) => roundTrip(() => structuredClone(rows.get(id)));

export async function getOne(id) {
  const row = await get(id);
  if (!row) throw new Error(`no row ${id}`);
  return row;
}

// Writes { 'table/id': row or null }, unless a row of `versions` has changed.
export const commit = (writes, versions = {}) => roundTrip(() => {
  if (Object.entries(versions).some(([id, version]) => (rows.get(id)?.version ?? 0) !== version)) return false;
  append(writes);
  apply(writes);
  return true;
});

export function locked(id, work) {
  const result = (locks.get(id) ?? Promise.resolve()).then(work);
  const tail = result.catch(() => {}).then(() => {
    if (locks.get(id) === tail) locks.delete(id);
  });
  locks.set(id, tail);
  return result;
}

export const perKey = (hook) => (call) => locked(`key/${call.key}`, () => hook(call));
