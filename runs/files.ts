/**
 * Reads and writes files for the commands and the library, with size limits and atomic replacement. Most functions return a `Parsed` value, which is either
 * the result or a list of problems with their remedies.
 */
import { randomUUID } from 'node:crypto';
import {
  chmodSync,
  closeSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readlinkSync,
  readSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { LIMITS, type Parsed, parsed, refused } from '../model/input.ts';

/** The path that stands for standard input. */
export const STDIN = '-';

export const pathForMessage = (path: string): string => (path === STDIN ? 'standard input' : path);

/** Whether the value of an option is a document's file, as opposed to a name. */
export const isDocumentName = (text: string): boolean => text === STDIN || /\.(?:jsonc?|ya?ml|gz)$/i.test(text);

/** Standard input and pipes can be read only once, and a command may first look at the format of a file and then read it. */
const readOnce = new Map<string, Parsed<Uint8Array>>();

/** Reads a whole file without ever holding more than the limit: a 100 MB document is refused by its size. */
export function readBytes(path: string, limit: number = LIMITS.documentBytes): Parsed<Uint8Array> {
  let descriptor: number | undefined;
  try {
    const known = readOnce.get(path);
    if (known !== undefined) return known;
    descriptor = path === STDIN ? 0 : openSync(path, 'r');
    const stat = fstatSync(descriptor);
    if (stat.isDirectory()) return refused('', 'this is a directory', 'give a file');
    const bytes = stat.size > limit ? tooLarge(limit) : readToEnd(descriptor, limit);
    if (path === STDIN || !stat.isFile()) readOnce.set(path, bytes);
    return bytes;
  } catch (error) {
    return refused('', fileErrorText(error), 'check the path and its permissions');
  } finally {
    if (descriptor !== undefined && path !== STDIN) closeSync(descriptor);
  }
}

/** A file of any size, piece by piece; each chunk is valid until the next one is taken. Throws what the system throws. */
export function* chunksOf(path: string): Generator<Buffer> {
  const known = readOnce.get(path);
  if (known?.ok === true) return yield Buffer.from(known.value);
  const descriptor = openSync(path, 'r');
  try {
    const chunk = Buffer.allocUnsafe(256 * 1024);
    for (let count = readWaiting(descriptor, chunk); count > 0; count = readWaiting(descriptor, chunk))
      yield chunk.subarray(0, count);
  } finally {
    closeSync(descriptor);
  }
}

const tooLarge = (limit: number): Parsed<Uint8Array> =>
  refused('', `the file is larger than ${limit} bytes`, 'split it; nothing was read into the harness');

function readToEnd(descriptor: number, limit: number): Parsed<Uint8Array> {
  const chunks: Uint8Array[] = [];
  const chunk = new Uint8Array(64 * 1024);
  let length = 0;
  for (let count = readWaiting(descriptor, chunk); count > 0; count = readWaiting(descriptor, chunk)) {
    length += count;
    if (length > limit) return tooLarge(limit);
    chunks.push(chunk.slice(0, count));
  }
  return parsed(Buffer.concat(chunks, length));
}

/** Standard input may be a pipe that does not block, and whose writer is not ready yet. */
function readWaiting(descriptor: number, chunk: Uint8Array): number {
  for (;;) {
    try {
      return readSync(descriptor, chunk, 0, chunk.length, null);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'EOF') return 0;
      if (code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
    }
  }
}

export const WORKING_FOLDER_GONE = 'the working folder has been removed';

/** `process.cwd()` would not tell, since Node.js remembers its result. */
export function isWorkingFolderGone(): boolean {
  try {
    realpathSync.native('.');
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}

/** Makes the folder with those above it. */
export function makeFolder(path: string, mode?: number): void {
  try {
    mkdirSync(path, { recursive: true, mode });
  } catch (error) {
    throw isWorkingFolderGone() ? new Error(WORKING_FOLDER_GONE) : error;
  }
}

/** These name an open descriptor, such as that of `> build.log`. Whoever has opened it would not see a new file. */
const DESCRIPTOR = /^\/(dev\/(stdout$|stderr$|fd\/)|proc\/)/;

/**
 * The regular file that `path` stands for, behind all symbolic links. It need not exist. The result is undefined for a
 * device, a pipe, a descriptor or a folder. It throws for a loop of links.
 */
export function regularFileBehindLinks(path: string): string | undefined {
  if (DESCRIPTOR.test(resolve(path)) || statSync(path, { throwIfNoEntry: false })?.isFile() === false) return undefined;
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  return isLink ? regularFileBehindLinks(resolve(realpathSync(dirname(path)), readlinkSync(path))) : path;
}

/** Writes beside the file and renames, so that the file is whole or unchanged. Its mode, and a link to it, stay. */
export function writeAtomically(path: string, text: string): Parsed<string> {
  try {
    makeFolder(dirname(path));
    const file = regularFileBehindLinks(path);
    if (file === undefined) writeFileSync(path, text);
    else replaceFile(file, text);
    return parsed(path);
  } catch (error) {
    return refused('', `cannot write ${path}: ${fileErrorText(error)}`, 'choose a place that can be written');
  }
}

function replaceFile(file: string, text: string): void {
  /** Containers that share a folder may share process numbers. */
  const temporary = `${file}.${randomUUID()}.partial`;
  const mode = statSync(file, { throwIfNoEntry: false })?.mode;
  try {
    writeFileSync(temporary, text, { mode });
    /** The umask has narrowed the mode of the new file. */
    if (mode !== undefined && statSync(temporary).mode !== mode) chmodSync(temporary, mode);
    renameSync(temporary, file);
  } catch (error) {
    removeIgnoringErrors(temporary);
    throw error;
  }
}

/** Makes a file that does not exist, with this text, and returns its open descriptor. If it throws, it leaves no file. */
export function createNewFile(path: string, text: string | Uint8Array): number {
  const descriptor = openSync(path, 'wx');
  try {
    writeFileSync(descriptor, text);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    removeIgnoringErrors(path);
    throw error;
  }
}

export function removeIgnoringErrors(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch {
    /** The file may never have been created. The caller reports its own error. */
  }
}

export const FAILURES_FOLDER = join('.finality', 'failures');

export function failurePath(id: string): string {
  return join(FAILURES_FOLDER, `${id}.json`);
}

export function logPath(id: string): string {
  return join(FAILURES_FOLDER, `${id}.log`);
}

export function tracePath(id: string): string {
  return join(FAILURES_FOLDER, `${id}.trace.ndjson`);
}

export function fileErrorText(error: unknown): string {
  const code = (error as { readonly code?: unknown }).code;
  switch (code) {
    case 'ENOENT':
      return 'there is no such file';
    case 'EACCES':
    case 'EPERM':
      return 'permission is denied';
    case 'ENOSPC':
      return 'the disk is full';
    case 'EDQUOT':
      return 'the disk quota is used up';
    case 'EISDIR':
    case 'ERR_FS_EISDIR':
      return 'this is a directory';
    default:
      return error instanceof Error ? error.message : String(error);
  }
}

/** Returns the names in a folder, or none if the folder is missing or unreadable. */
export function entriesOfFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
