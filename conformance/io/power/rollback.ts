/**
 * Makes a folder hold what a cut has left. No process writes there any more. Every path is reached through the descriptor
 * of a folder, and a file is written in place only if all its names are in the folder, so nothing outside can change.
 * `losses.ts` has checked those names before, by `throwIfWrittenUnsupervised`.
 */
import {
  chmodSync,
  closeSync,
  fstatSync,
  ftruncateSync,
  lchownSync,
  linkSync,
  lutimesSync,
  mkdirSync,
  openSync,
  rmSync,
  symlinkSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { undefinedIfThrows } from '../launch/tree.ts';
import type { InodeId } from './calls.ts';
import { BLOCK } from './durable-bytes.ts';
import { pathsIn } from './durable-names.ts';
import { bytesOfName, contentOf, type Inode, procPathOfInode } from './inodes.ts';
import type { FolderAfterCut } from './losses.ts';
import type { WatchedFolder } from './watched-folder.ts';

const OWNER_MAY_WRITE = 0o200;

export function rollBack(
  { root, names, registry: { inodes } }: WatchedFolder,
  { tree, contents }: FolderAfterCut,
): void {
  const at = (path: string): Buffer => bytesOfName(`${procPathOfInode(root)}/${path}`);
  const wanted = new Map(pathsIn(tree, root.id));
  /** The paths that are right already. A folder comes before what it holds. */
  const right = new Map<string, InodeId>();
  for (const [path, id] of pathsIn(names.live, root.id)) {
    const parent = path.slice(0, Math.max(0, path.lastIndexOf('/')));
    if (parent !== '' && !right.has(parent)) continue;
    if (wanted.get(path) === id) right.set(path, id);
    else rmSync(at(path), { recursive: true, force: true });
  }
  const pathOf = new Map([...right].map(([path, id]) => [id, path]));
  for (const [id, content] of contents) {
    const file = inodes.get(id);
    if (file !== undefined && pathOf.has(id)) overwrite(file, content);
  }
  for (const [path, id] of wanted) {
    const [inode, otherName] = [inodes.get(id), pathOf.get(id)];
    if (inode === undefined || right.has(path)) continue;
    /** A socket may have taken the name. */
    rmSync(at(path), { force: true });
    if (otherName !== undefined && inode.kind !== 'folder') linkSync(at(otherName), at(path));
    else recreate(inode, at(path), contents.get(id));
    pathOf.set(id, path);
  }
}

function overwrite(file: Inode, content: Buffer): void {
  const live = contentOf(file);
  const { mode } = fstatSync(file.descriptor);
  if ((mode & OWNER_MAY_WRITE) === 0) chmodSync(procPathOfInode(file), mode | OWNER_MAY_WRITE);
  const descriptor = openSync(procPathOfInode(file), 'r+');
  try {
    ftruncateSync(descriptor, content.length);
    for (let from = 0; from < content.length; from += BLOCK) {
      const block = content.subarray(from, from + BLOCK);
      if (!block.equals(live.subarray(from, from + BLOCK))) writeSync(descriptor, block, 0, block.length, from);
    }
  } finally {
    closeSync(descriptor);
  }
  if ((mode & OWNER_MAY_WRITE) === 0) chmodSync(procPathOfInode(file), mode);
}

/** Creates a deleted file, folder or link again, with its owner, its mode and its times. */
function recreate(inode: Inode, path: Buffer, content: Buffer | undefined): void {
  const { mode, uid, gid, atime, mtime } = fstatSync(inode.descriptor);
  if (inode.kind === 'file') writeFileSync(path, content ?? contentOf(inode), { flag: 'wx' });
  else if (inode.kind === 'folder') mkdirSync(path);
  else symlinkSync(inode.target ?? '.', path);
  undefinedIfThrows(() => lchownSync(path, uid, gid));
  if (inode.kind !== 'link') chmodSync(path, mode);
  lutimesSync(path, atime, mtime);
}
