// Storage that survives SIGKILL. All writes are synchronous.
import { appendFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const readJson = (file) => (existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined);
export function writeJson(file, value) {
  writeFileSync(`${file}.tmp`, JSON.stringify(value));
  renameSync(`${file}.tmp`, file);
}

// The line break comes first, so a torn line never spoils the next one.
export const appendLine = (file, value) => appendFileSync(file, `\n${JSON.stringify(value)}`);
export function readLines(file) {
  if (!existsSync(file)) return [];
  return readFileSync(file, 'utf8').split('\n').filter(Boolean).flatMap((line) => {
    try { return [JSON.parse(line)]; } catch { return []; }
  });
}

/** One file per task. */
export class FileStore {
  constructor(dir) {
    this.dir = join(dir, 'tasks');
    mkdirSync(this.dir, { recursive: true });
  }
  load() { return readdirSync(this.dir).filter((f) => f.endsWith('.json')).map((f) => readJson(join(this.dir, f))); }
  save(task) { writeJson(join(this.dir, `${task.id}.json`), task); }
}

/** One log for all tasks; the last line about a task counts. */
export class LogStore {
  constructor(dir) { this.file = join(dir, 'tasks.ndjson'); }
  load() { return [...new Map(readLines(this.file).map((task) => [task.id, task])).values()]; }
  save(task) { appendLine(this.file, task); }
}
