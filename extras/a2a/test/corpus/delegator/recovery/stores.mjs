// Three key-value stores that survive SIGKILL. Each has `load()`, a list of pairs, and a synchronous `put`.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { join } from 'node:path';

const digest = (key) => createHash('sha256').update(JSON.stringify(key)).digest('hex');

function replace(file, value) {
  fs.writeFileSync(`${file}.tmp`, JSON.stringify(value));
  fs.renameSync(`${file}.tmp`, file);
}

function readAll(dir) {
  fs.mkdirSync(dir, { recursive: true });
  const names = fs.readdirSync(dir).filter((name) => name.endsWith('.json'));
  return names.map((name) => JSON.parse(fs.readFileSync(join(dir, name), 'utf8')));
}

/** One line for each change; the last line of a key wins, and a torn tail is cut off. */
export function journal(dir) {
  const file = join(dir, 'journal.ndjson');
  fs.mkdirSync(dir, { recursive: true });
  const fd = fs.openSync(file, 'a');
  return {
    load() {
      const bytes = fs.readFileSync(file);
      const whole = bytes.lastIndexOf(10) + 1;
      if (whole < bytes.length) fs.truncateSync(file, whole);
      const lines = bytes.toString('utf8', 0, whole).split('\n').slice(0, -1);
      return [...new Map(lines.map((line) => JSON.parse(line)))];
    },
    put: (key, value) => fs.appendFileSync(fd, `${JSON.stringify([key, value])}\n`),
  };
}

/** One file for each key, swapped in by a rename. */
export function files(dir) {
  const folder = join(dir, 'records');
  return {
    load: () => readAll(folder),
    put: (key, value) => replace(join(folder, `${digest(key)}.json`), [key, value]),
  };
}

/** Sixteen snapshots; a change rewrites the one that holds its key. */
export function shards(dir) {
  const folder = join(dir, 'shards');
  const tables = new Map();
  const set = (key, value) => {
    const shard = digest(key)[0];
    tables.set(shard, (tables.get(shard) ?? new Map()).set(key, structuredClone(value)));
    return shard;
  };
  return {
    load() {
      const pairs = readAll(folder).flat();
      for (const [key, value] of pairs) set(key, value);
      return pairs;
    },
    put(key, value) {
      const shard = set(key, value);
      replace(join(folder, `${shard}.json`), [...tables.get(shard)]);
    },
  };
}
