/**
 * Detects what has become of a job that the program keeps in files. The harness does not see a program's writes to its data folder, so it compares
 * the folder at the end with what it was when the job was waiting. If the files that named the order are gone, the checker can tell that the job was
 * removed. A file's *stamp* is its size and its time of change.
 */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import { changedFiles, fileStampsIn } from '../clock/turns.ts';
import type { FolderChanges } from '../history/history.ts';

/** A larger file is not read, so the removal of a job from it is not seen. */
const MAX_BYTES = 1 << 20;

export class FolderWatch {
  private readonly dir: string;
  private readonly order: string;
  private stamps: ReadonlyMap<string, string> | undefined;
  private filesWithOrder: readonly string[] = [];

  /** `order` is the part that the names of all orders of the run have. */
  constructor(dir: string, order: string) {
    this.dir = dir;
    this.order = order;
  }

  /** Notes the folder's present state. Only the first call counts. */
  begin(): void {
    if (this.stamps !== undefined) return;
    this.stamps = fileStampsIn(this.dir);
    this.filesWithOrder = [...this.stamps.keys()].filter((name) => this.hasOrder(name));
  }

  /** Returns what has changed since `begin`, or undefined before that. */
  changes(): FolderChanges | undefined {
    if (this.stamps === undefined) return undefined;
    const now = fileStampsIn(this.dir);
    const changed = changedFiles(this.stamps, now);
    const emptied = changed.filter(
      (name) => this.filesWithOrder.includes(name) && !(now.has(name) && this.hasOrder(name)),
    );
    return {
      hasRemovedOrder: emptied.length > 0 && emptied.length === this.filesWithOrder.length,
      hasOtherWrites: changed.some((name) => now.has(name) && !emptied.includes(name)),
    };
  }

  private hasOrder(name: string): boolean {
    const path = join(this.dir, name);
    const isInContent = () => statSync(path).size <= MAX_BYTES && readFileSync(path).includes(this.order);
    return name.includes(this.order) || undefinedIfThrows(isInContent) === true;
  }
}
