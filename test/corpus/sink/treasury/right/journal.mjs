// Keeps nothing in host.disk: every change is a line of a journal in dataDir, which is read back at the start. One call at a time.
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { build } from '../core.mjs';

class Journal extends Map {
  constructor(dir) {
    super();
    mkdirSync(dir, { recursive: true });
    const file = join(dir, 'journal.jsonl');
    const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
    for (const line of text.split('\n')) {
      try {
        const [name, value] = JSON.parse(line);
        if (value === undefined) super.delete(name); else super.set(name, value);
      } catch { /* the end of a torn line */ }
    }
    this.file = file;
    if (text && !text.endsWith('\n')) appendFileSync(file, '\n');
  }

  set(name, value) {
    if (this.file) appendFileSync(this.file, `${JSON.stringify([name, value])}\n`);
    return super.set(name, value);
  }

  delete(name) {
    if (this.file && this.has(name)) appendFileSync(this.file, `${JSON.stringify([name])}\n`);
    return super.delete(name);
  }
}

export const createSink = (host) => {
  const sink = build({ ways: { capabilities: { concurrency: false } } })({
    call: (m, p) => host.call(m, p), notify: (m, p) => host.notify(m, p), disk: new Journal(host.dataDir),
  });
  let last = Promise.resolve();
  let closed = false;
  return {
    handle(method, params) {
      const run = last.then(() => (closed ? new Promise(() => {}) : sink.handle(method, params)));
      last = run.catch(() => {});
      return run;
    },
    close() { closed = true; sink.close(); },
  };
};
