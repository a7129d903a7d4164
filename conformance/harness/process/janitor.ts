/** Removes what a search leaves on the machine, also if the harness is killed first. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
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

/** A new tag for the processes of a site. It is written down first, so that the janitor knows it whenever the harness dies. */
export function announceTag(siteFolder: string): Tag {
  const tag = newTag();
  appendFileSync(join(siteFolder, 'tags'), `${tag * 1024}\n`);
  return tag;
}

/** A shell that waits for the end of this process, and then cleans up. The function that is returned dismisses it. */
export function startJanitor(folder: string): () => void {
  const script = 'read -r _; exec "$0" -e "$1" "$2"';
  const janitor = spawn('/bin/sh', ['-c', script, process.execPath, JANITOR, folder], {
    detached: true,
    env: { PATH: process.env.PATH },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  janitor.on('error', () => {}).unref();
  return () => void janitor.kill('SIGKILL');
}
