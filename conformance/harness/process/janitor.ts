/** Removes what a search leaves on the machine, also if the harness is killed first. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import type { Socket } from 'node:net';
import { join } from 'node:path';
import { attempt, newTag, type Tag } from '../../io/launch/tree.ts';
import { removeUnlessMounted } from '../../io/mounts.ts';
import { JANITOR } from '../effects-file/scripts.ts';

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
