/**
 * Which bytes of a file are durable, and what a cut may leave of the others. No I/O.
 *
 * A cut leaves only what a usual file system can leave: each block that was overwritten is old or new, and of what was
 * appended a prefix remains. It never invents bytes, and never damages those that were synced and not written again.
 * A file that was first made longer, as by `fallocate`, may have zeros in place of lost bytes.
 */
import type { Range } from './calls.ts';
import { copyDiffering, resized } from './sparse.ts';

export const BLOCK = 4_096;

export interface FileState {
  /** What a cut leaves at least. */
  readonly durable: Buffer;
  /** The least size that the file had since its last sync. What lay beyond it was truncated. */
  readonly leastSize: number;
  /** Since its last sync it was made longer in one step, as by `ftruncate`, so its size cannot be half durable. */
  readonly isExtended: boolean;
}

/** Chooses a number from 0 to `count` - 1. */
export type Pick = (count: number) => number;

export const synced = (content: Buffer): FileState => ({
  durable: content,
  leastSize: content.length,
  isExtended: false,
});

/** After a synchronous write or `msync`: these bytes at `from` are durable, and so is the size of the file. */
export function withSyncedRange(file: FileState, size: number, from: Range['from'], bytes: Buffer): FileState {
  const keepsSize = size === file.durable.length && file.leastSize >= size;
  /** A log of 100 MB may get a synchronous write for each commit, so it is changed in place. */
  const content = keepsSize ? file.durable : resized(file.durable.subarray(0, file.leastSize), size);
  if (from < size) copyDiffering(bytes, content, from);
  return synced(content);
}

/** What remains if a part of the unsynced writes has reached the disk. */
export function tornContent({ durable, leastSize, isExtended }: FileState, live: Buffer, pick: Pick): Buffer {
  const overwritten = Math.min(leastSize, durable.length, live.length);
  const hasNewEnd = pick(4) > 0;
  const appended = live.length - overwritten;
  const newSize = isExtended ? live.length : overwritten + pick(appended + 1);
  const content = hasNewEnd ? resized(durable.subarray(0, overwritten), newSize) : resized(durable, durable.length);
  const mixedUntil = hasNewEnd ? newSize : overwritten;
  for (let from = 0; from < mixedUntil; from += BLOCK) {
    const to = Math.min(from + BLOCK, mixedUntil);
    if (live.compare(content, from, to, from, to) === 0) continue;
    const isInPrefix = hasNewEnd && !isExtended && to > overwritten;
    if (isInPrefix || pick(2) === 1) live.copy(content, from, from, to);
  }
  return content;
}

/** How many bytes of `live` are missing from `left` or differ in it, and how many it has too many. */
export function differingBytes(live: Buffer, left: Buffer): number {
  const common = Math.min(live.length, left.length);
  let count = Math.max(live.length, left.length) - common;
  for (let from = 0; from < common; from += BLOCK) {
    const to = Math.min(from + BLOCK, common);
    if (live.compare(left, from, to, from, to) === 0) continue;
    for (let at = from; at < to; at++) if (live[at] !== left[at]) count++;
  }
  return count;
}
