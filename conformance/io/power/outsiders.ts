/**
 * Checks that nothing but the supervised processes has changed a data folder. The model does not know the writes of any other process, so a
 * rollback would destroy data that may have been synced. Each check throws `CannotRollBack`, and `disk.ts` then leaves the folder as it is.
 */
import { fstatSync, readdirSync, readlinkSync } from 'node:fs';
import { relative } from 'node:path';
import { readProcFile, undefinedIfThrows } from '../launch/tree.ts';
import { mountPointIn } from '../mounts.ts';
import { deviceOf } from './calls.ts';
import { pathsIn } from './durable-names.ts';
import type { WatchedFile } from './inode-registry.ts';
import { idAt, idIn, nameAsUtf8, namesIn } from './inodes.ts';
import type { WatchedFolder } from './watched-folder.ts';

/** The folder cannot be rolled back; the message says why. */
export class CannotRollBack extends Error {}

const BY_ANOTHER_PROCESS = 'by a process that the harness has not started, as under Docker';

/** The path of an entry, for a message or a `Loss`. */
export const pathOfEntry = (folder: string | undefined, name: string): string =>
  folder ? `${folder}/${nameAsUtf8(name)}` : nameAsUtf8(name);

/**
 * Call this for a file whose bytes differ from the durable ones. It throws if no supervised process has written the file, or if the file has a hard link
 * outside the folder.
 */
export function throwIfWrittenUnsupervised(
  { inode, isWritten }: WatchedFile,
  path: string,
  namesInFolder: number,
): void {
  if (!isWritten) throw new CannotRollBack(`${path} was written ${BY_ANOTHER_PROCESS}`);
  if (fstatSync(inode.descriptor).nlink > namesInFolder)
    throw new CannotRollBack(`${path} has another name outside the data folder, where nothing is rolled back`);
}

/** Throws if something is mounted in the folder, or if its names are not as the supervised calls have left them. */
export function throwIfNamesChangedUnsupervised(folder: WatchedFolder): void {
  const { names, root, registry, path: rootPath } = folder;
  const mountPoint = mountPointIn(rootPath);
  if (mountPoint !== undefined)
    throw new CannotRollBack(
      `something is mounted at ${relative(rootPath, mountPoint) || 'the data folder'}, where nothing is rolled back`,
    );
  if (idAt(rootPath) !== root.id) throw new CannotRollBack('the data folder itself was removed or replaced');
  for (const [path, id] of [['', root.id] as const, ...pathsIn(names.live, root.id)]) {
    const [inode, known] = [registry.inodes.get(id), names.live.get(id)];
    if (inode === undefined || known === undefined) continue;
    if (deviceOf(id) !== deviceOf(root.id))
      throw new CannotRollBack(`another file system is mounted at ${nameAsUtf8(path)}`);
    const changed = [...namesIn(inode), ...known.keys()].find((name) => idIn(inode, name) !== known.get(name));
    if (changed !== undefined)
      throw new CannotRollBack(
        `${pathOfEntry(nameAsUtf8(path), changed)} was made, replaced or removed ${BY_ANOTHER_PROCESS}`,
      );
  }
}

const ACCESS_MODE = 0o3;

/** The files of the folder that this process has open, each with its descriptor. */
export const openFilesIn = (rootPath: string, pid: number): readonly (readonly [path: string, descriptor: string])[] =>
  (undefinedIfThrows(() => readdirSync(`/proc/${pid}/fd`)) ?? []).flatMap((descriptor) => {
    const path = undefinedIfThrows(() => readlinkSync(`/proc/${pid}/fd/${descriptor}`));
    return path?.startsWith(`${rootPath}/`) === true ? [[path, descriptor] as const] : [];
  });

/** Throws if a process that has outlived the cut has a file of the folder open for writing. */
export function throwIfOpenForWriting(rootPath: string, pids: readonly number[]): void {
  for (const pid of pids)
    for (const [path, descriptor] of openFilesIn(rootPath, pid)) {
      const flags = /^flags:\s*(\d+)/m.exec(readProcFile(`${pid}/fdinfo/${descriptor}`))?.[1] ?? '0';
      if ((Number.parseInt(flags, 8) & ACCESS_MODE) !== 0)
        throw new CannotRollBack(
          `${path.slice(rootPath.length + 1)} is held open for writing ${BY_ANOTHER_PROCESS}, or by the probe`,
        );
    }
}
