/**
 * Models which bytes of a file are durable, and what a power cut may leave of the others. This file does no I/O.
 * A cut leaves only what a usual file system can leave: each block that was overwritten is old or new, and of what was appended a prefix remains. It never
 * invents bytes, and never damages those that were synced and not written again. A file that was first made longer, as by `fallocate`, may have zeros in place
 * of lost bytes.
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
export type RandomPick = (count: number) => number;

export const fullySyncedState = (content: Buffer): FileState => ({
  durable: content,
  leastSize: content.length,
  isExtended: false,
});

/**
 * After a synchronous write or `msync`: these bytes at `from` are durable, and so is the size of the file. The result replaces `file`,
 * whose buffer it may reuse and change.
 */
export function withSyncedRange(file: FileState, size: number, from: Range['from'], bytes: Buffer): FileState {
  const keepsSize = size === file.durable.length && file.leastSize >= size;
  /** A log of 100 MB may get a synchronous write for each commit, so it is changed in place. */
  const content = keepsSize ? file.durable : resized(file.durable.subarray(0, file.leastSize), size);
  if (from < size) copyDiffering(bytes, content, from);
  return fullySyncedState(content);
}

/** One in this many torn cuts leaves the file with its durable size. A cut is *torn* if a part of the unsynced writes survives it. */
const OLD_END_ONE_IN = 4;

/**
 * What remains if a part of the unsynced writes has reached the disk. Either the file keeps its old end, or the change of its size has
 * arrived too. Each letter here is a block: `D` is durable, `L` is live, `?` is either of them, and `0` is live or zeros.
 *
 *   the file was                     durable   live     with the old end   with a new end
 *   overwritten and appended to      DDD       LLLLLL   ???                ???, ???L, ???LL or ???LLL
 *   cut to one block, then written   DDD       LLLL     ?DD                ?, ?L, ?LL or ?LLL
 *   extended, then written           DDD       LLLLLL   ???                ???000
 *
 * The new end of appended bytes may also lie inside a block. The order of the picks decides what a seed leaves, so it must stay.
 */
export function tornContent({ durable, leastSize, isExtended }: FileState, live: Buffer, pick: RandomPick): Buffer {
  /** Up to here the file has existed all the time, so a write has replaced durable bytes. */
  const overwritten = Math.min(leastSize, durable.length, live.length);
  const hasNewEnd = pick(OLD_END_ONE_IN) > 0;
  const appended = live.length - overwritten;
  const newSize = isExtended ? live.length : overwritten + pick(appended + 1);
  const content = hasNewEnd ? resized(durable.subarray(0, overwritten), newSize) : resized(durable, durable.length);
  const liveBytesEnd = hasNewEnd ? newSize : overwritten;
  for (let from = 0; from < liveBytesEnd; from += BLOCK) {
    const to = Math.min(from + BLOCK, liveBytesEnd);
    if (live.compare(content, from, to, from, to) === 0) continue;
    /** Appended bytes arrive in their order, so all of them before the new end are there. */
    const hasAppendedBytes = hasNewEnd && !isExtended && to > overwritten;
    if (hasAppendedBytes || pick(2) === 1) live.copy(content, from, from, to);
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
