/**
 * Digests that show whether a record was edited: one at its end over all lines, and one in every unit, because a killed
 * run has no end and is read too.
 *
 * A *unit* is a line that stores one finished piece of work. `lines.ts` writes the digests, and `reader.ts` verifies them, so a change here
 * makes all stored records unreadable.
 */
import { createHash } from 'node:crypto';

export class RecordDigest {
  private readonly hash = createHash('sha256');

  /**
   * One line without its line break. A carriage return is ignored, because copying the file to another system may add
   * it.
   */
  add(line: string): void {
    this.hash.update(withoutReturn(line)).update('\n');
  }

  digest(): string {
    return `sha256:${this.hash.digest('hex')}`;
  }
}

/** The digest of each unit covers all lines before it, so a unit cannot be edited or removed unnoticed. */
export class UnitDigestChain {
  private digest: string;

  /** The header of the record, or the digest of its last unit. */
  constructor(before: string) {
    this.digest = before.startsWith('sha256:') ? before : digestOf(withoutReturn(before));
  }

  get last(): string {
    return this.digest;
  }

  /** The digest of the next unit, given as JSON without its digest. */
  next(unit: string): string {
    this.digest = digestOf(`${this.digest}\n${unit}`);
    return this.digest;
  }
}

const digestOf = (text: string): string => `sha256:${createHash('sha256').update(text).digest('hex')}`;
const withoutReturn = (line: string): string => (line.endsWith('\r') ? line.slice(0, -1) : line);
