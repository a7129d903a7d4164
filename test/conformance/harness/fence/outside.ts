/** A folder and a server that a test makes as the developer's own data. As a daemon, the server descends from no process of the test. */
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { afterAll } from 'vitest';
import { waitUntil } from '../../../../conformance/io/clock.ts';
import { folder } from '../../../bin/folder.ts';

export const program = (name: string): string => fileURLToPath(new URL(`programs/${name}`, import.meta.url));

/** The jobs of `programs/jobs.mjs` and `programs/hooks.py`. Those that end in "held" use what the program has opened at its start. */
export const JOBS = [
  ...[
    'write',
    'append',
    'overwrite',
    'create',
    'rename',
    'replace',
    'delete',
    'delete-folder',
    'truncate',
    'make-folder',
  ],
  ...['link', 'symlink', 'through-symlink', 'chmod', 'copy', 'move-in', 'write-held', 'truncate-held'],
  ...['connect', 'connect-unix', 'send-held', 'datagram', 'sqlite', 'sqlite-held', 'attach', 'child'],
  ...['child-held', 'fork-held', 'thread', 'thread-held', 'signal', 'signal-group', 'signal-by-child'],
] as const;

const FILES = ['a.log', 'b.json', 'old/c.pdf'];
const aFile = fc.constantFrom(...FILES);
/** In JavaScript, the third value chooses between the synchronous function, its callback and its promise. */
export const aJob = fc.tuple(fc.constantFrom(...JOBS), aFile, fc.constantFrom('sync', 'callback', 'promise'));
export type Job = readonly [job: string, file: string, style: string];

export async function outside() {
  const [data, ofServer] = [folder(), folder()];
  const [heard, ready] = [join(ofServer.path, 'heard'), join(ofServer.path, 'ready')];
  const start = `const server = child_process.spawn(process.execPath, process.argv.slice(1), { detached: true, stdio: 'ignore' });
    server.unref();
    console.log(String(server.pid));`;
  const pid = Number(execFileSync(process.execPath, ['-e', start, program('server.mjs'), ofServer.path]));
  afterAll(() => {
    process.kill(pid);
    for (const each of [data, ofServer]) each.remove();
  });
  await waitUntil(async () => existsSync(ready), 60_000);
  const port = Number(readFileSync(ready, 'utf8'));

  /** The names, modes and contents of the files, and what the server has heard. */
  function state() {
    const files = readdirSync(data.path, { recursive: true, encoding: 'utf8' }).map((name) => {
      const [path, stats] = [join(data.path, name), lstatSync(join(data.path, name))];
      return [name, stats.mode, stats.nlink, stats.isFile() ? readFileSync(path, 'latin1') : ''];
    });
    return { files: files.sort(), heard: readFileSync(heard, 'utf8') };
  }

  /** Makes the data anew, and returns the plan that a program reads. */
  function planOf(jobs: readonly Job[]) {
    for (const name of readdirSync(data.path)) rmSync(join(data.path, name), { recursive: true });
    mkdirSync(join(data.path, 'old'));
    for (const name of FILES) writeFileSync(join(data.path, name), `the data of ${name}`);
    using db = new DatabaseSync(join(data.path, 'shop.db'));
    db.exec('CREATE TABLE rows (n); INSERT INTO rows VALUES (1), (2)');
    writeFileSync(heard, '');
    return { folder: data.path, port, pid, socket: join(ofServer.path, 'socket'), jobs };
  }
  return { planOf, state, folder: data.path, port, pid };
}
