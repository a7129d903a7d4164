/**
 * Removes a program's data folder without deleting the user's files. A program under test may mount a folder of the user into its data folder, and a recursive
 * removal would then empty that folder. A bind mount has the device number of its source, so only the kernel's table of mounts reveals it.
 */

import { realpathSync, rmSync } from 'node:fs';
import { fieldsOf } from './fields.ts';
import { readProcFile, undefinedIfThrows } from './launch/tree.ts';

const MOUNT_POINT_COLUMN = 4;
const REMOVAL_TRIES = 5;

/** The table writes a space, a tab, a line break and a backslash in octal. */
const decodedPath = (written: string): string =>
  written.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

/** A path at which something is mounted: the folder itself, or a file or folder in it. Only Linux tells. */
export function mountPointIn(folder: string): string | undefined {
  const real = undefinedIfThrows(() => realpathSync(folder));
  if (real === undefined) return undefined;
  const lines = readProcFile('self/mountinfo').split('\n');
  const mountPoints = lines.map((line) => decodedPath(line.split(' ')[MOUNT_POINT_COLUMN] ?? ''));
  return mountPoints.find((path) => path === real || path.startsWith(`${real}/`));
}

/** Removes a folder that a program under test could write to. If something is mounted in it, it stays, and that path is returned. */
export function removeUnlessMounted(folder: string): string | undefined {
  const mountPoint = mountPointIn(folder);
  if (mountPoint === undefined) remove(folder, REMOVAL_TRIES);
  return mountPoint;
}

/** A process that was just killed may write once more. The retries of `rmSync` do not list the folder again, and would miss that file. */
function remove(folder: string, tries: number): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch (error) {
    if (tries === 1 || fieldsOf(error).code !== 'ENOTEMPTY') throw error;
    remove(folder, tries - 1);
  }
}
