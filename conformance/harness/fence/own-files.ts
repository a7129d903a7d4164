/**
 * Decides for the fence in JavaScript which files belong to the test, and so may be changed while the fence is raised. They are the paths below an `own` line
 * of the journal. `io/power/supervisor/fence-files.c` has the same rules, so change both together.
 */
import { lstatSync, readdirSync, readlinkSync, realpathSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { undefinedIfThrows } from '../../io/launch/tree.ts';
import type { FenceJournal } from './journal.ts';

const MOST_LINKS = 40;

export const exists = (path: string): boolean => undefinedIfThrows(() => lstatSync(path)) !== undefined;

/** The absolute path without symbolic links, as far as it exists. With `followsLast`, its last name may be a link too, even to nothing. */
export function realPathOf(path: string, followsLast: boolean, linksLeft = MOST_LINKS): string {
  const real = followsLast ? undefinedIfThrows(() => realpathSync.native(path)) : undefined;
  if (real !== undefined) return real;
  if (dirname(path) === path) return path;
  const folder = realPathOf(dirname(path), true, linksLeft);
  const target = followsLast && linksLeft > 0 ? undefinedIfThrows(() => readlinkSync(path)) : undefined;
  if (target === undefined) return join(folder, basename(path));
  return realPathOf(isAbsolute(target) ? target : `${folder}/${target}`, true, linksLeft - 1);
}

export const belongsToTest = (journal: FenceJournal, realPath: string): boolean =>
  journal.hasPathOrAncestor('own', realPath);

/** Call this for a path that the program is about to create, with any missing folders above it. Returns whether it is the test's now. */
export function adoptIfTemporary(journal: FenceJournal, realPath: string): boolean {
  if (exists(realPath)) return false;
  if (!journal.has('temporary', dirname(realPath))) return adoptIfTemporary(journal, dirname(realPath));
  journal.add('own', realPath);
  return true;
}

export const isFileAt = (file: Stats, path: string): boolean => {
  const there = undefinedIfThrows(() => statSync(path));
  return there?.ino === file.ino && there.dev === file.dev;
};

function filesBelow(path: string): readonly string[] {
  const entries = undefinedIfThrows(() => readdirSync(path, { withFileTypes: true }));
  if (entries === undefined) return [path];
  return entries.flatMap((each) => (each.isDirectory() ? filesBelow(join(path, each.name)) : join(path, each.name)));
}

/**
 * Names the file behind a descriptor of this process, unless it belongs to the test. Only Linux tells the path of a descriptor. Elsewhere the
 * file is looked for in the test's folders.
 */
export function outsideFileAt(journal: FenceJournal, descriptor: number, file: Stats): string | undefined {
  if (!(file.isFile() || file.isDirectory()) || file.nlink === 0) return undefined;
  const path = undefinedIfThrows(() => readlinkSync(`/proc/self/fd/${descriptor}`));
  if (path !== undefined) return belongsToTest(journal, path) ? undefined : path;
  const usedPaths = journal.all('used').map((value) => value.slice(value.indexOf('\t') + 1));
  const used = usedPaths.find((each) => isFileAt(file, each));
  if (used !== undefined) return used;
  const folders = journal.all('own').filter((each) => each !== '/proc');
  const isInTest = folders.some((folder) => filesBelow(folder).some((each) => isFileAt(file, each)));
  return isInTest ? undefined : 'a file that was open before the case began';
}
