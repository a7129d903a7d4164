/** Removes what a search leaves on the machine, also if the harness is killed first. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { attempt, newTag, type Tag } from '../../io/launch/tree.ts';
import { removeUnlessMounted } from '../../io/mounts.ts';

/**
 * Runs if the harness was killed: it ends the processes that carry a tag of a site, and removes the search's folder,
 * unless something is mounted in it (see conformance/io/mounts.ts).
 */
export const JANITOR = String.raw`
const fs = require('node:fs');
const folder = process.argv[1];
const read = (path) => { try { return fs.readFileSync(path, 'latin1'); } catch { return ''; } };
const tags = new Set(fs.readdirSync(folder).flatMap((site) => read(folder + '/' + site + '/tags').split('\n')));
const inLimit = (pid) => /^Max resident set +(\d{16}) /m.exec(read('/proc/' + pid + '/limits'))?.[1];
const inVariable = (pid) => /(?:^|\0)FINALITY_TAG=(\d{13})\0/.exec(read('/proc/' + pid + '/environ'))?.[1].replace(/.+/, (kib) => kib * 1024);
const isTagged = (pid) => tags.has(inLimit(pid) ?? inVariable(pid));
for (let round = 0; round < 3 && fs.existsSync('/proc'); round++)
  for (const pid of fs.readdirSync('/proc').filter(Number).filter(isTagged)) try { process.kill(Number(pid), 'SIGKILL'); } catch {}
const decoded = (path = '') => Buffer.from(path.replace(/\\([0-7]{3})/g, (_, octal) => String.fromCharCode(parseInt(octal, 8))), 'latin1').toString();
const mountPoints = read('/proc/self/mountinfo').split('\n').map((line) => decoded(line.split(' ')[4]));
if (mountPoints.some((path) => (path + '/').startsWith(fs.realpathSync(folder) + '/'))) process.exit();
require('node:child_process').spawnSync('chmod', ['-R', 'u+rwX', folder]);
fs.rmSync(folder, { recursive: true, force: true, maxRetries: 10 });
`;

/** A program may leave folders that are read-only, as Go's module cache does. What cannot be removed costs no verdict. */
export function removeFolder(folder: string): void {
  const remove = () => {
    removeUnlessMounted(folder);
    return true;
  };
  if (attempt(remove) === true) return;
  spawnSync('chmod', ['-R', 'u+rwX', folder]);
  attempt(remove);
}

/** A tag for the processes of a site. It is written down first, so that the janitor knows it whenever the harness dies. */
export function announceTag(siteFolder: string, tag = newTag()): Tag {
  appendFileSync(join(siteFolder, 'tags'), `${tag * 1024}\n`);
  return tag;
}

/** A shell that waits for the end of this process, and then runs `script`. The function that is returned dismisses it. */
function afterThisProcess(script: string, path: string): () => void {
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
export const startJanitor = (folder: string): (() => void) => afterThisProcess('exec "$0" -e "$1" "$2"', folder);

/** One janitor for all folders of this user whose paths begin with `prefix`, also for those that are made later. */
export function startJanitorOfAll(prefix: string): void {
  afterThisProcess('for each in "$2"*; do [ -O "$each" ] && [ ! -L "$each" ] && "$0" -e "$1" "$each"; done', prefix);
}
