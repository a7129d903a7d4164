/**
 * Says where the records of runs lie, and lists them. Keep the imports small: a command loads this file before anything else, so that it leaves a placeholder
 * even if it is killed at once. A record's *envelope* is a file beside it, with the times and the host of the run.
 */
import { hash } from 'node:crypto';
import { rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { entriesOfFolder } from '../files.ts';

export const RUNS_FOLDER = join('.finality', 'runs');
/** For records of a user who may not write into `.finality`. */
export const RUNS_OF_THIS_USER = join(`.finality-${process.getuid?.() ?? 'user'}`, 'runs');
const FOLDER = /^\.finality(-\w+)?$/;
/** For records of a user who may not write into the working directory either: one folder for each directory and user. */
const ELSEWHERE = `finality-${hash('sha256', process.cwd()).slice(0, 16)}-`;
export const RUNS_IN_TEMPORARY_FOLDER = join(tmpdir(), `${ELSEWHERE}${process.getuid?.() ?? 'user'}`, 'runs');

export const RECORD_EXTENSION = '.events.ndjson';

/** The `.finality` of a folder, and those of single users beside it. */
const storesIn = (folder: string): readonly string[] =>
  entriesOfFolder(folder)
    .filter((name) => FOLDER.test(name))
    .map((name) => join(folder, name));

/** Returns the paths of all records in the store and its fallback folders, the latest last. */
export function storedRecordPaths(): readonly string[] {
  const here = storesIn('.');
  const elsewhere = entriesOfFolder(tmpdir()).filter((name) => name.startsWith(ELSEWHERE));
  return [...here, ...elsewhere.map((name) => join(tmpdir(), name))]
    .map((folder) => join(folder, 'runs'))
    .flatMap((folder) => entriesOfFolder(folder).map((file) => join(folder, file)))
    .filter((path) => path.endsWith(RECORD_EXTENSION))
    .flatMap((path) => {
      /** Another run in this folder may have removed it since. */
      const stat = statSync(path, { throwIfNoEntry: false });
      return stat === undefined ? [] : [{ path, at: stat.mtimeMs }];
    })
    .sort((a, b) => a.at - b.at || (a.path < b.path ? -1 : 1))
    .map(({ path }) => path);
}

export function envelopePath(path: string): string {
  return `${path.endsWith(RECORD_EXTENSION) ? path.slice(0, -RECORD_EXTENSION.length) : path}.envelope.json`;
}

export function removeRecordWithEnvelope(path: string): void {
  rmSync(path, { force: true });
  rmSync(envelopePath(path), { force: true });
}

/** Returns the name by which a user refers to a record. */
export function runName(path: string): string {
  return basename(path, RECORD_EXTENSION);
}
