/** Reads and writes whole files. */
import { randomUUID } from 'node:crypto';
import {
  closeSync,
  existsSync,
  fstatSync,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { LIMITS, type Parsed, parsed, refused } from '../model/input.ts';

/** Reads a whole file without ever holding more than the limit: a 100 MB document is refused by its size. */
export function readBytes(path: string, limit: number = LIMITS.documentBytes): Parsed<Uint8Array> {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    const stat = fstatSync(descriptor);
    if (stat.isDirectory()) return refused('', 'this is a directory', 'give a file');
    const chunks: Uint8Array[] = [];
    let length = 0;
    for (;;) {
      const chunk = new Uint8Array(64 * 1024);
      const count = readSync(descriptor, chunk, 0, chunk.length, null);
      if (count === 0) break;
      length += count;
      if (length > limit) {
        return refused('', `the file is larger than ${limit} bytes`, 'split it; nothing was read into the harness');
      }
      chunks.push(chunk.subarray(0, count));
    }
    return parsed(Buffer.concat(chunks, length));
  } catch (error) {
    return refused('', systemReason(error), 'check the path and its permissions');
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Writes beside the target and renames, so that a reader never sees half a file. */
export function writeWhole(path: string, text: string): Parsed<string> {
  /** Containers that share a folder may share process numbers. */
  const temporary = `${path}.${randomUUID()}.partial`;
  try {
    mkdirSync(dirname(path), { recursive: true });
    /** A device, pipe or link is written through, not replaced by a file. */
    if (existsSync(path) && !lstatSync(path).isFile()) {
      writeFileSync(path, text);
      return parsed(path);
    }
    writeFileSync(temporary, text);
    renameSync(temporary, path);
    return parsed(path);
  } catch (error) {
    discard(temporary);
    return refused('', `cannot write ${path}: ${systemReason(error)}`, 'choose a place that can be written');
  }
}

function discard(path: string): void {
  try {
    rmSync(path, { force: true });
  } catch {
    /** It never came into being; why is what the caller reports. */
  }
}

export const FAILURES = join('.finality', 'failures');

export function failurePath(id: string): string {
  return join(FAILURES, `${id}.json`);
}

export function tracePath(id: string): string {
  return join(FAILURES, `${id}.trace.ndjson`);
}

export function systemReason(error: unknown): string {
  const code = (error as { readonly code?: unknown }).code;
  switch (code) {
    case 'ENOENT':
      return 'there is no such file';
    case 'EACCES':
    case 'EPERM':
      return 'permission is denied';
    case 'ENOSPC':
      return 'the disk is full';
    case 'EISDIR':
    case 'ERR_FS_EISDIR':
      return 'this is a directory';
    default:
      return error instanceof Error ? error.message : String(error);
  }
}

/** None of a folder that is not there or may not be read. */
export function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
