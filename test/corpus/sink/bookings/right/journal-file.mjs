// Keeps everything in one append-only file of its folder and reads from a cache in memory that the file fills at a start.
// A last line that was torn by a crash is cut off.
import { appendFileSync, existsSync, readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { build } from '../core.mjs';

class Journal extends Map {
  static open(file) {
    const journal = new Journal();
    if (existsSync(file)) {
      const bytes = readFileSync(file);
      const whole = bytes.lastIndexOf(10) + 1;
      if (whole < bytes.length) truncateSync(file, whole);
      for (const line of bytes.subarray(0, whole).toString('utf8').split('\n')) {
        if (line === '') continue;
        const [key, row] = JSON.parse(line);
        if (row === undefined) journal.delete(key); else journal.set(key, row);
      }
    }
    journal.file = file;
    return journal;
  }
  set(key, row) {
    if (this.file) appendFileSync(this.file, `${JSON.stringify([key, row])}\n`);
    return super.set(key, row);
  }
  delete(key) {
    if (this.file) appendFileSync(this.file, `${JSON.stringify([key])}\n`);
    return super.delete(key);
  }
}

export const createSink = (host) => build({ ways: { name: 'journal-file', sinkId: 'journal' } })({
  dataDir: host.dataDir,
  disk: Journal.open(join(host.dataDir, 'journal.ndjson')),
  call: (method, params) => host.call(method, params),
  notify: (method, params) => host.notify(method, params),
});
