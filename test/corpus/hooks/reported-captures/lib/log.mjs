// One JSON record a line. A line without its newline was never committed.
import fs from 'node:fs';
import { join } from 'node:path';

const pathOf = (name) => join(process.env.FINALITY_DATA_DIR, name);

export function readLog(name) {
  if (!fs.existsSync(pathOf(name))) return [];
  return fs.readFileSync(pathOf(name), 'utf8').split('\n').slice(0, -1).map((line) => JSON.parse(line));
}

export function openLog(name) {
  const fd = fs.openSync(pathOf(name), 'a');
  fs.ftruncateSync(fd, fs.readFileSync(pathOf(name)).lastIndexOf('\n') + 1);
  return function append(record) {
    try {
      fs.appendFileSync(fd, JSON.stringify(record) + '\n');
      fs.fdatasyncSync(fd);
    } catch (error) {
      console.error(error);
      process.exit(1); // Only recovery can tell what reached the disk.
    }
  };
}
