/**
 * Reads files, folders and symbolic links through open descriptors, for the model of a data folder. To *pin* an inode is to keep such a descriptor. That keeps
 * the inode's number from being given to another file, and its bytes readable after its last name is gone. Nothing here follows a symbolic link in the folder.
 * Names are strings with one character for each byte (latin1), and `nameAsUtf8` decodes one as UTF-8.
 */
import {
  type BigIntStats,
  closeSync,
  constants,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
} from 'node:fs';
import { undefinedIfThrows } from '../launch/tree.ts';
import type { InodeId } from './calls.ts';
import { copyDiffering } from './sparse.ts';

/** Linux's flag O_PATH, which Node's constants lack. Such a descriptor needs no permission, and can stand for a symbolic link. */
const O_PATH = 0o10_000_000;
/** The limit for a file, since the durable bytes of each file are kept in memory. */
const MAX_FILE_BYTES = 2 ** 30;
const READ_BUFFER = Buffer.alloc(2 ** 20);

export interface Inode {
  readonly id: InodeId;
  readonly kind: 'file' | 'folder' | 'link';
  readonly descriptor: number;
  /** The path that a symbolic link points to. */
  readonly target?: Buffer;
}

export const bytesOfName = (name: string): Buffer => Buffer.from(name, 'latin1');
export const nameAsUtf8 = (name: string): string => bytesOfName(name).toString();

/** A path that leads to the inode itself, whatever has become of its names. */
export const procPathOfInode = ({ descriptor }: Inode): string => `/proc/self/fd/${descriptor}`;
const pathIn = (folder: Inode, name: string): Buffer => bytesOfName(`${procPathOfInode(folder)}/${name}`);

export const idOf = ({ dev, ino }: BigIntStats): InodeId => `${dev}:${ino}`;

/** Sockets and pipes hold no data, so they count as absent. */
function kindOf(status: BigIntStats): Inode['kind'] | undefined {
  if (status.isFile()) return 'file';
  if (status.isDirectory()) return 'folder';
  return status.isSymbolicLink() ? 'link' : undefined;
}

export function idAt(path: string | Buffer): InodeId | undefined {
  const status = lstatSync(path, { bigint: true, throwIfNoEntry: false });
  return status !== undefined && kindOf(status) !== undefined ? idOf(status) : undefined;
}

export const idIn = (folder: Inode, name: string): InodeId | undefined => idAt(pathIn(folder, name));

export const namesIn = (folder: Inode): readonly string[] => readdirSync(procPathOfInode(folder), 'latin1').sort();

function opened(path: string | Buffer, flags: number): Inode | undefined {
  let descriptor: number;
  try {
    descriptor = openSync(path, O_PATH | flags);
  } catch (error) {
    if (/^(ENOENT|ESRCH|EACCES)$/.test(String((error as NodeJS.ErrnoException).code))) return undefined;
    throw error;
  }
  const status = fstatSync(descriptor, { bigint: true });
  const kind = kindOf(status);
  const target = kind === 'link' ? undefinedIfThrows(() => readlinkSync(path, 'buffer')) : undefined;
  if (kind !== undefined) return { id: idOf(status), kind, descriptor, ...(target && { target }) };
  closeSync(descriptor);
  return undefined;
}

/** This and the next two functions pin an inode. Each returns undefined if the inode is gone. The caller must pass the result to `unpinInode`. */
export const pinPath = (path: string | Buffer): Inode | undefined => opened(path, constants.O_NOFOLLOW);
export const pinEntry = (folder: Inode, name: string): Inode | undefined => pinPath(pathIn(folder, name));
export const pinOpenFile = (thread: number, descriptor: number): Inode | undefined =>
  opened(`/proc/${thread}/fd/${descriptor}`, 0);

export const unpinInode = ({ descriptor }: Inode): void => closeSync(descriptor);

export const sizeOf = ({ descriptor }: Inode): number => fstatSync(descriptor).size;

/** The bytes from `from` up to the end, or `length` of them. `reused` is filled if it has the right size. */
export function contentOf(file: Inode, from = 0, length = Number.POSITIVE_INFINITY, reused?: Buffer): Buffer {
  const size = sizeOf(file);
  if (size > MAX_FILE_BYTES) throw new RangeError('a file has more than 1 GiB');
  const wanted = Math.max(0, Math.min(length, size - from));
  const content = reused?.length === wanted ? reused : Buffer.alloc(wanted);
  const descriptor = openSync(procPathOfInode(file), 'r');
  try {
    let filled = 0;
    for (let count = 1; count > 0 && filled < wanted; filled += count) {
      count = readSync(descriptor, READ_BUFFER, 0, Math.min(READ_BUFFER.length, wanted - filled), from + filled);
      copyDiffering(READ_BUFFER.subarray(0, count), content, filled);
    }
    return content.subarray(0, filled);
  } finally {
    closeSync(descriptor);
  }
}
