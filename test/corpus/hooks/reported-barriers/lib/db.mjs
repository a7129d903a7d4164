// Stands in for a database: read committed, row locks, atomic durable commits, a round trip a statement.
// One process writes. A commit is one line of the log; a torn last line is no commit.
import fs from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

export class Conflict extends Error {}
const roundTrip = () => sleep(1 + Math.random() * 4);
const logFile = () => join(process.env.FINALITY_DATA_DIR, 'commits.jsonl');

function apply(rows, writes) {
  for (const [id, row] of writes) row === null ? rows.delete(id) : rows.set(id, row);
}

/** The committed state, also for readers in other processes. Ids are TABLE/KEY. */
export function snapshot() {
  const bytes = fs.existsSync(logFile()) ? fs.readFileSync(logFile()) : Buffer.alloc(0);
  const length = bytes.lastIndexOf('\n') + 1;
  const rows = new Map();
  for (const line of bytes.toString('utf8', 0, length).split('\n')) if (line) apply(rows, JSON.parse(line));
  const table = (name) => [...rows].filter(([id]) => id.startsWith(`${name}/`)).map(([, row]) => row);
  return { rows, length, table };
}

const waiting = new Map();
async function acquire(name) {
  const before = waiting.get(name);
  let free;
  const mine = new Promise((resolve) => (free = resolve));
  waiting.set(name, mine);
  await before;
  return () => {
    if (waiting.get(name) === mine) waiting.delete(name);
    free();
  };
}

/** Runs works of the same name one after another, in order of arrival. */
export async function exclusive(name, work) {
  const free = await acquire(name);
  try {
    return await work();
  } finally {
    free();
  }
}

export function openDb() {
  const { rows, length, table } = snapshot();
  const fd = fs.openSync(logFile(), 'a');
  fs.ftruncateSync(fd, length);

  function persist(writes) {
    if (writes.length === 0) return;
    fs.appendFileSync(fd, `${JSON.stringify(writes)}\n`);
    fs.fdatasyncSync(fd);
    apply(rows, writes);
  }

  /** Commits when work returns. A serializable one throws Conflict if a row that it read has changed. */
  async function transaction(work, { serializable = false } = {}) {
    const writes = new Map();
    const reads = new Map();
    const locks = new Map();
    const lock = async (id) => locks.has(id) || locks.set(id, await acquire(id));
    const tx = {
      async get(id) {
        await roundTrip();
        if (writes.has(id)) return writes.get(id);
        if (!reads.has(id)) reads.set(id, rows.get(id));
        return rows.get(id);
      },
      async getForUpdate(id) {
        await lock(id);
        return tx.get(id);
      },
      async put(id, row) {
        if (!serializable) await lock(id);
        await roundTrip();
        writes.set(id, row);
      },
      async insertIgnore(id, row) {
        if (await tx.getForUpdate(id)) return false;
        writes.set(id, row);
        return true;
      },
      delete: (id) => tx.put(id, null),
      rollback: () => writes.clear(),
    };
    try {
      const result = await work(tx);
      await roundTrip();
      if (serializable && [...reads].some(([id, row]) => rows.get(id) !== row)) throw new Conflict('a row has changed');
      persist([...writes]);
      return result;
    } finally {
      for (const free of locks.values()) free();
    }
  }

  return {
    transaction,
    table,
    get: (id) => roundTrip().then(() => rows.get(id)),
    put: (id, row) => transaction((tx) => tx.put(id, row)),
    insertIgnore: (id, row) => transaction((tx) => tx.insertIgnore(id, row)),
    delete: (id) => transaction((tx) => tx.delete(id)),
  };
}
