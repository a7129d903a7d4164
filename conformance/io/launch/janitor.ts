/**
 * Removes the processes and files that a test run leaves on the machine, also if the harness is killed first.
 *
 * The folder of a run has a subfolder for each *site*, which is one running copy of the program under test. Every process that is
 * started for a site carries a tag (`io/launch/tree.ts`), and the site's file `tags` lists those tags. Only Linux finds a process by
 * its tag, so that file also has a line when a process group begins, and when its leader ends. The *janitor* is a shell that
 * sleeps until the harness has ended, and then runs the script `JANITOR` on the folder.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { appendFileSync, mkdtempSync } from 'node:fs';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeUnlessMounted } from '../mounts.ts';
import { realProcess } from '../real-process.ts';
import { newProcessTag, type ProcessTag, signalIgnoringErrors, undefinedIfThrows } from './tree.ts';

/**
 * The source of a script for `node -e`, whose argument is the folder of a run. The script kills the processes that carry a listed
 * tag or are in a listed group, removes their shared memory, and removes the folder unless something is mounted in it. It cannot import, so it
 * repeats `tagOf` and `removeSharedMemoryOf` of `io/launch/tree.ts`, and the check of `io/mounts.ts`.
 */
export const JANITOR = String.raw`
const fs = require('node:fs');
const folder = process.argv[1];
const read = (path) => { try { return fs.readFileSync(path, 'latin1'); } catch { return ''; } };
const tags = new Set(fs.readdirSync(folder).flatMap((site) => read(folder + '/' + site + '/tags').split('\n')));
const inLimit = (pid) => /^Max resident set +(\d{16}) /m.exec(read('/proc/' + pid + '/limits'))?.[1];
const inVariable = (pid) => /(?:^|\0)FINALITY_TAG=(\d{13})\0/.exec(read('/proc/' + pid + '/environ'))?.[1].replace(/.+/, (kib) => kib * 1024);
const isTagged = (pid) => tags.has(inLimit(pid) ?? inVariable(pid));
const killed = new Set();
for (let round = 0; round < 3 && fs.existsSync('/proc'); round++)
  for (const pid of fs.readdirSync('/proc').filter(Number).filter(isTagged)) try { process.kill(Number(pid), 'SIGKILL'); killed.add(pid); } catch {}
for (const line of tags) if (line.startsWith('group ') && !tags.has('ended ' + line)) try { process.kill(-line.split(' ')[1], 'SIGKILL'); } catch {}
for (const [, id, , , creator] of read('/proc/sysvipc/shm').split('\n').map((row) => row.trim().split(/ +/)))
  if (killed.has(creator)) require('node:child_process').spawnSync('ipcrm', ['-m', id]);
const decoded = (path = '') => Buffer.from(path.replace(/\\([0-7]{3})/g, (_, octal) => String.fromCharCode(parseInt(octal, 8))), 'latin1').toString();
const mountPoints = read('/proc/self/mountinfo').split('\n').map((line) => decoded(line.split(' ')[4]));
if (mountPoints.some((path) => (path + '/').startsWith(fs.realpathSync(folder) + '/'))) process.exit();
require('node:child_process').spawnSync('chmod', ['-R', 'u+rwX', folder]);
fs.rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
`;

/** Removes a folder, also if it has read-only parts such as Go's module cache. It never throws, since a leftover must not fail a run. */
export function removeFolder(folder: string): void {
  const remove = () => {
    removeUnlessMounted(folder);
    return true;
  };
  if (undefinedIfThrows(remove) === true) return;
  spawnSync('chmod', ['-R', 'u+rwX', folder]);
  undefinedIfThrows(remove);
}

/** A tag is a memory limit in KiB. `/proc/PID/limits` shows the limit in bytes, so the file `tags` has bytes too. */
const BYTES_PER_KIB = 1024;

/** The file `tags` of each announced process that has not started yet. */
const listsOfTags = new Map<ProcessTag, string>();
/** The process groups whose leaders run. */
const groups = new Map<ProcessTag, number>();

/** Returns a tag for a process of a site. The tag is listed before the process starts, so that the janitor knows it whenever the harness dies. */
export function announceTag(siteFolder: string, tag = newProcessTag()): ProcessTag {
  const list = join(siteFolder, 'tags');
  appendFileSync(list, `${tag * BYTES_PER_KIB}\n`);
  listsOfTags.set(tag, list);
  return tag;
}

/** Call this once the process with this tag is started. It leads a group of its own. */
export function recordGroupForCleanup(child: ChildProcess, tag: ProcessTag): void {
  const [{ pid }, list] = [child, listsOfTags.get(tag)];
  listsOfTags.delete(tag);
  if (pid === undefined) return;
  const note = (line: string): void =>
    void (list && undefinedIfThrows(() => appendFileSync(list, `${line} ${pid} ${tag}\n`)));
  groups.set(tag, pid);
  note('group');
  child.once('exit', () => {
    groups.delete(tag);
    note('ended group');
  });
}

/** Kills the group of the process with this tag, if that process still runs. */
export function killGroup(tag: ProcessTag): void {
  const pid = groups.get(tag);
  if (pid !== undefined) signalIgnoringErrors(-pid, 'SIGKILL');
}

/**
 * Starts a shell that runs `script` once this process has ended, and returns a function that cancels it. Nothing is ever written to the
 * shell's stdin, so its `read` returns only when the kernel closes the pipe, however this process ends.
 * In `script`, `$0` is the path of Node, `$1` is `JANITOR`, and `$2` is `path`.
 */
function runAfterThisProcess(script: string, path: string): () => void {
  const janitor = spawn('/bin/sh', ['-c', `read -r _; ${script}`, process.execPath, JANITOR, path], {
    detached: true,
    env: { PATH: process.env.PATH },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  janitor.on('error', () => {}).unref();
  (janitor.stdin as Socket | null)?.unref();
  return () => void janitor.kill('SIGKILL');
}

/** Cleans the folder up once this process has ended. The function that is returned dismisses the janitor. */
export const startJanitor = (folder: string): (() => void) => runAfterThisProcess('exec "$0" -e "$1" "$2"', folder);

/** Makes a temporary folder whose name begins with `prefix`. It is removed when this process ends. */
export function folderUntilExit(prefix: string): string {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  const dismissJanitor = startJanitor(folder);
  realProcess.once('exit', () => {
    removeFolder(folder);
    dismissJanitor();
  });
  return folder;
}

/** Starts one janitor for all folders of this user whose paths begin with `prefix`, also for those that are made later. */
export function startJanitorOfAll(prefix: string): void {
  runAfterThisProcess('for each in "$2"*; do [ -O "$each" ] && [ ! -L "$each" ] && "$0" -e "$1" "$each"; done', prefix);
}
