/**
 * Builds the target for `sqlite:FILE`: sqlite-process.ts as a child process, which is killed like any other. FILE is never opened, because it may hold the
 * user's data. It only names the disk, on which a temporary folder is made beside it.
 *
 * `refused` and `parsed` build a usage error and a success. `commandOfPackageProgram` gives the command that runs a program of this package.
 */
import { existsSync, mkdtempSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { commandOfPackageProgram } from '../../../../../conformance/harness/process/targets/own-program.ts';
import { stdioTarget } from '../../../../../conformance/harness/process/targets/stdio.ts';
import type { Target } from '../../../../../conformance/harness/process/targets/target.ts';
import { CouldNotRun } from '../../../../../conformance/io/could-not-run.ts';
import { removeUnlessMounted } from '../../../../../conformance/io/mounts.ts';
import { Disk } from '../../../../../conformance/io/power/disk.ts';
import { realProcess } from '../../../../../conformance/io/real-process.ts';
import { type Parsed, parsed, refused } from '../../../../../model/input.ts';
import { SQLITE_MISTAKES } from '../../../log/sqlite.ts';

const NAME_A_FILE = 'give sqlite:FILE, on the disk that you will use';

export function sqliteTarget(name: string, file: string, mistake: string | undefined): Parsed<Target> {
  if (file === '' || file === ':memory:') return refused('', 'it names no file', NAME_A_FILE);
  if (mistake !== undefined && !Object.hasOwn(SQLITE_MISTAKES, mistake))
    return refused('', `sqlite has no mistake "${mistake}"`, `there is ${Object.keys(SQLITE_MISTAKES).join(', ')}`);
  const path = existsSync(file) ? realpathSync(file) : resolve(file);
  const parent = isFolder(path) ? path : dirname(path);
  if (!isFolder(parent)) return refused('', `there is no folder ${parent}`, NAME_A_FILE);

  let made: { readonly folder: string; readonly target: Target } | undefined;
  const remove = () => {
    realProcess.removeListener('exit', remove);
    if (made !== undefined) removeUnlessMounted(made.folder);
    made = undefined;
  };
  const targetIn = (folder: string): Target => {
    const args = [folder, ...(mistake === undefined ? [] : [mistake])];
    return stdioTarget(
      commandOfPackageProgram('extras/production/conformance/log/stores/sqlite-process.ts', 'sqlite-process', args),
    );
  };
  const make = () => {
    const folder = newFolderIn(parent);
    /** A second Ctrl-C ends the process before `end` is called. */
    realProcess.once('exit', remove);
    return { folder, target: targetIn(folder) };
  };
  return parsed({
    ...stdioTarget('', name),
    severalAtOnce: false,
    start: async (dataDir) => {
      /** Under `--power-loss` the database must be in the data folder, since only that is rolled back. */
      if (Disk.at(dataDir) !== undefined) return targetIn(dataDir).start(dataDir);
      made ??= make();
      return made.target.start(dataDir);
    },
    end: async () => remove(),
  });
}

const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

function newFolderIn(parent: string): string {
  try {
    return mkdtempSync(join(parent, 'finality-sqlite-'));
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new CouldNotRun('target', `no folder can be made in ${parent} (${code}): name one on the same disk`);
  }
}
