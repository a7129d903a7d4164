/**
 * Copies the contents of files between buffers, such that their holes (long runs of zeros) cost no memory. A database may preallocate a large log. The system
 * gives a new buffer of zeros its pages only when they are written, so a copy writes only the pieces that differ.
 */

const PIECE = 65_536;

export function copyDiffering(source: Buffer, target: Buffer, at = 0): void {
  const length = Math.min(source.length, target.length - at);
  for (let from = 0; from < length; from += PIECE) {
    const to = Math.min(from + PIECE, length);
    if (source.compare(target, at + from, at + to, from, to) !== 0) source.copy(target, at + from, from, to);
  }
}

/** A copy that is cut off at this size, or filled up with zeros. */
export function resized(content: Buffer, size: number): Buffer {
  const copy = Buffer.alloc(size);
  copyDiffering(content, copy);
  return copy;
}
